#include <algorithm>
#include <chrono>
#include <optional>
#include <ostream>
#include <utility>

#include "sim/api/exit_code.hpp"
#include "sim/api/load.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/judge_threads.hpp"
#include "sim/cli/review/review_command.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/challenge/challenge_check.hpp"
#include "sim/course/exercise/exercise.hpp"
#include "sim/course/exercise/exercise_judge.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/experiments/sweep/grid.hpp"
#include "sim/experiments/sweep/sweep_text.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/simulation/focus_limits.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {
namespace {

// Nobody minds less.
constexpr std::int64_t kWorthTelling = 32 << 20;

std::string planned_size_text(std::int64_t bytes) {
  const std::int64_t megabytes = bytes >> 20;
  if (megabytes < 1024) return std::to_string(megabytes) + " MB";
  return grouped(megabytes / 1024) + "." + std::to_string(megabytes % 1024 * 10 / 1024) + " GB";
}

// Runs forget records that nobody needs any more. Who keeps them from it, and what that costs.
void tell_memory(const Scenario& scenario, std::ostream& out) {
  std::vector<GcRoot> all = gc_roots(scenario);
  const bool to_the_end = !all.empty();
  if (!to_the_end) all = late_consumer_roots(scenario);
  KeptRecords most;
  for (const GcRoot& keeper : all)
    if (const KeptRecords kept = estimate_kept_records(keeper, scenario); kept.bytes > most.bytes) most = kept;
  if (most.bytes < kWorthTelling) return;
  out << "  the run keeps up to " << grouped(most.records) << " records in memory"
      << (to_the_end ? " until it ends" : "") << " (about " << planned_size_text(most.bytes) << "):\n";
  for (const GcRoot& keeper : all) {
    out << "    ";
    if (keeper.place.line > 0) out << "line " << keeper.place.line << ": ";
    out << keeper.reason << "\n";
  }
}

// A run needs memory for each replica, for the records that something keeps, and for those that a group has not read.
void warn_of_memory(const Scenario& scenario, const Terminal& terminal) {
  constexpr std::int64_t kGigabyte = 1 << 30, kBytesPerReplica = 20 << 10;  // measured with tests/bench/growth
  std::int64_t replicas = 0;
  for (const TopicSpec& topic : scenario.topics) replicas += std::int64_t{topic.partitions} * topic.replication_factor;
  std::int64_t largest = replicas * kBytesPerReplica;
  std::string reason = "it has " + grouped(replicas) + " replicas";
  const auto consider = [&](const GcRoot& root, double share) {
    const auto bytes =
        static_cast<std::int64_t>(static_cast<double>(estimate_kept_records(root, scenario).bytes) * share);
    if (bytes > largest) std::tie(largest, reason) = std::pair{bytes, root.reason};
  };
  for (const std::vector<GcRoot>& roots : {gc_roots(scenario), late_consumer_roots(scenario)})
    for (const GcRoot& root : roots) consider(root, 1);
  for (const GroupSpec& group : scenario.consumers)
    if (const double load = static_cast<double>(busiest_member_load(scenario, group)) / 1000;
        load > 1 && !group.topics.empty())
      consider({.place = {},
                .reason = "'" + group.name + "' falls behind, and its backlog stays in memory",
                .topic = group.topics.front()},
               1 - 1 / load);
  if (largest < kGigabyte) return;
  terminal.err << printable_line(scenario.file + ": warning: the run may need about " + planned_size_text(largest) +
                                 " of memory, because " + reason +
                                 "; shorten the duration, or lower the rates or the partitions")
               << "\n";
}

std::string predicted_warning_lines(const std::vector<ScenarioPtr>& variants) {
  std::vector<Result> runs(variants.size());
  for (std::size_t i = 0; i < variants.size(); ++i) {
    runs[i].variant = variants[i]->variant;
    runs[i].warnings = predicted_warnings(*variants[i]);
  }
  return warning_lines(shown_warnings(runs));
}

// A student sees only verdicts, so the check runs an exercise to find the warnings that its teacher needs.
std::string exercise_warning_lines(const Exercise& exercise, const std::vector<ScenarioPtr>& variants) {
  constexpr auto kMostTime = 20s;
  const auto deadline = std::chrono::steady_clock::now() + kMostTime;
  const auto is_in_time = [deadline] { return std::chrono::steady_clock::now() < deadline; };
  JudgeHost host = host_with_threads();
  host.go_on = [&](Instant) { return !interrupted() && is_in_time(); };
  std::string reason = "they take more than " + short_duration(kMostTime) + "; shorten the duration";
  try {
    const std::vector<ShownWarning> warnings = try_exercise(exercise, host);
    if (is_in_time()) return warning_lines(warnings);
  } catch (const OutputError& error) {
    reason = error.what();
  }
  return predicted_warning_lines(variants) +
         warning_lines({{{exercise.file}, "the runs of the exercise were not checked: " + reason}});
}

bool has_review_key(const std::string& text) {
  Diagnostics ignored;  // the scenario has been read
  return parse_yaml("", text, ignored).find("review") != nullptr;
}

std::optional<Exercise> checked_exercise(const std::string& file, const Terminal& terminal) {
  LoadedExercise loaded = read_exercise(file, true);
  terminal.err << render_within(loaded.findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
  return std::move(loaded.exercise);
}

bool is_playable(const std::vector<ScenarioPtr>& variants, const std::string& text, const Terminal& terminal) {
  const std::vector<Diagnostic> findings = check_challenge(variants, text, [](Instant) { return !interrupted(); });
  stop_if_interrupted();
  terminal.err << render_within(findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
  return !has_errors(findings);
}

}  // namespace

int check_command(const std::vector<std::string>& names, const Overrides& overrides, const Terminal& terminal) {
  std::vector<SweepRequest> requests;
  for (const std::string& name : names) requests.push_back({scenario_file(name), overrides.changes});
  const std::vector<SweepSource> sources = load_sweep_sources(requests, terminal);
  bool failed = sources.size() < requests.size();
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const auto& [text, variants, needs_axes] = sources[i];
    const std::optional<Exercise> exercise =
        is_exercise(text) ? checked_exercise(requests[i].file, terminal) : std::nullopt;
    if (is_exercise(text) && !exercise) {
      failed = true;
      continue;
    }
    if (!needs_axes && has_review_key(text) && !check_review(requests[i].file, overrides, terminal)) {
      failed = true;
      continue;
    }
    const bool is_challenge = !variants.empty() && variants.front()->challenge != nullptr;
    if (is_challenge && !is_playable(variants, text, terminal)) {
      failed = true;
      continue;
    }
    std::optional<SweepGrid> grid;
    if (has_sweep_key(text)) {
      grid = load_grid(requests[i], text, variants, terminal);
      failed = failed || !grid;
      if (!grid) continue;
      terminal.err << invalid_cells_text(grid->definition, terminal);
    }
    if (exercise && overrides.empty())
      terminal.err << exercise_warning_lines(*exercise, variants);
    else if (!needs_axes)
      terminal.err << predicted_warning_lines(variants);
    terminal.out << printable_line(requests[i].file) << ": ok";
    if (variants.size() > 1) terminal.out << ", " << variants.size() << " variants";
    if (exercise) terminal.out << ", an exercise";
    if (is_challenge) terminal.out << ", a challenge";
    if (grid) terminal.out << ", a sweep of " << counted(grid->definition.runs(), "run");
    terminal.out << "\n";
    if (needs_axes) terminal.out << "  it is valid only with the values of its axes; give them to `run` with --set\n";
    // Variants have most of it in common.
    if (variants.empty()) continue;
    tell_memory(*variants.front(), terminal.out);
    warn_of_memory(*variants.front(), terminal);
  }
  return failed ? exit_code::usage : exit_code::holds;
}

}  // namespace kafkasim::sim
