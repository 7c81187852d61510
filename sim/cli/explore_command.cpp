// `kafkasim explore`: finds the crashes that make a worker lose or repeat records, and writes a scenario file for each.
#include <algorithm>
#include <filesystem>
#include <ostream>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/experiments/explore/exploration.hpp"
#include "sim/present/files/file_list.hpp"
#include "sim/present/files/file_protection.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr Duration kDowntime = 5s;  // of a crashed process

// The names of all pipelines, and of the groups that are not part of a pipeline.
std::vector<std::string> workers_of(const std::vector<ScenarioPtr>& variants) {
  std::set<std::string> names;
  for (const ScenarioPtr& scenario : variants)
    for (const GroupSpec& group : scenario->consumers)
      for (const MemberSpec& member : group.members)
        names.insert(member.pipeline.on() ? member.pipeline.name : group.name);
  return {std::from_range, names};
}

// "at-least-once.07-broker-2.yaml"
std::string file_name(const Exploration& found, std::size_t number, std::size_t total, const CrashResult& crash) {
  const std::string digits = std::to_string(number), last = std::to_string(total);
  std::string name = found.variant.empty() ? "" : found.variant + ".";
  name += std::string(std::max<std::size_t>(2, last.size()) - std::min<std::size_t>(2, digits.size()), '0');
  name += digits + "-" + found.path.participants[crash.point.participant].target + ".yaml";
  std::ranges::replace_if(name, [](char c) { return c == ' ' || c == '/'; }, '-');
  return name;
}

class Explorer {
 public:
  Explorer(const ExploreOptions& options, const Terminal& terminal)
      : options_{options}, terminal_{terminal}, progress_{terminal} {}

  int run() {
    bool failed = false;
    const std::vector<ScenarioPtr> variants = load_variants(failed);
    if (failed) return exit_code::usage;
    if (!options_.out.empty()) {
      check_output_directory();
      directory_.emplace(options_.out);
    }
    for (const ScenarioPtr& scenario : variants)
      if (!explore_variant(*scenario)) stop_if_interrupted();
    if (directory_) {
      directory_->check_conflicts(names_);
      directory_->publish();
    }
    print_results();
    const bool harmful = std::ranges::any_of(
        explorations_, [](const Exploration& exploration) { return exploration.harmful_count() > 0; });
    return harmful ? exit_code::fails : exit_code::holds;
  }

 private:
  // The command replaces files that it wrote earlier. It refuses to replace its input or the results of `run`.
  void check_output_directory() const {
    const fs::path out{options_.out};
    const FileList known = FileList::read(out);
    for (const auto& [path, hash] : known.files)
      if (fs::path{path}.filename() == "result.json")
        throw OutputError{say("explore.out-has-results", {{"directory", options_.out}})};
    for (const auto& [path, hash] : known.files)
      if (path.ends_with(".yaml")) require_replaceable(out / path, FileAuthor::kafkasim, "--out");
  }

  std::vector<ScenarioPtr> load_variants(bool& failed) {
    RunOptions run;
    run.files = {scenario_file(options_.file)};
    run.overrides = options_.overrides;
    run.seed = options_.seed;
    run = with_saved_run(std::move(run), terminal_);
    reject_journal(run, "explore");
    if (run.files.size() > 1) throw OutputError{say("explore.several-scenarios", {{"directory", options_.file}})};
    if (run.seeds && !run.seed) run.seed = run.seeds->first;
    if (!options_.variant.empty()) run.variants = {options_.variant};
    std::vector<std::string> texts;
    std::vector<std::vector<ScenarioPtr>> files =
        load_and_report(run.files, {run.overrides, run.seed, run.variants}, terminal_, failed, &texts);
    if (failed) return {};
    file_ = {run.files.front(), texts.front(), run.overrides, "", 0, false};
    std::vector<ScenarioPtr> variants = std::move(files.front());
    const std::vector<std::string> known = workers_of(variants);
    for (const QueueGroupSpec& group : variants.front()->receivers)
      if (group.name == options_.crash) throw OutputError{say("explore.queue-consumer", {{"worker", options_.crash}})};
    for (const ScenarioPtr& variant : variants)
      for (const GroupSpec& group : variant->consumers)
        if (group.share() && group.name == options_.crash &&
            (options_.variant.empty() || options_.variant == variant->variant))
          throw OutputError{say("explore.share-group", {{"worker", options_.crash}})};
    if (known.empty()) throw OutputError{say("explore.no-worker", {{"file", options_.file}})};
    if (!std::ranges::contains(known, options_.crash))
      throw OutputError{say("explore.unknown-worker", {{"worker", options_.crash}}) + hint(options_.crash, known)};
    keep_variants(variants, run.variants);
    return variants;
  }

  // Returns false after an interrupt.
  bool explore_variant(const Scenario& scenario) {
    ExplorePlan plan{file_, options_.crash, kDowntime, options_.jobs == 0 ? all_cores() : options_.jobs, {}};
    plan.file.variant = scenario.variant;
    plan.file.seed = scenario.seed;
    plan.file.each_record =
        std::ranges::any_of(scenario.consumers, [&](const GroupSpec& group) { return group.name == options_.crash; });
    plan.go_on = [this](std::size_t done, std::size_t total) {
      progress_.show_runs(done, total, 0);
      return !interrupted();
    };
    const ProgressLine line{progress_};
    std::string problem;
    std::optional<Exploration> found = explore(plan, problem);
    if (!problem.empty()) throw OutputError{problem};
    if (!found) return false;
    save_crash_scenarios(*found, CrashScenario{plan.file});
    explorations_.push_back(std::move(*found));
    return true;
  }

  void save_crash_scenarios(const Exploration& found, const CrashScenario& file) {
    std::vector<std::string>& texts = texts_.emplace_back();
    std::vector<std::string>& names = files_.emplace_back();
    for (const CrashResult& crash : found.crashes) {
      if (!crash.harmful) continue;
      texts.push_back(found.scenario_text(file, crash));
      if (!directory_) continue;
      names.push_back(file_name(found, names.size() + 1, found.harmful_count(), crash));
      Overrides none;
      std::vector<SavedFile> files = files_to_save(file_.path, texts.back(), none);
      files.front().name = names.back();
      for (const SavedFile& kept : files) write(kept);
    }
  }

  void write(const SavedFile& file) {
    // All scenarios share the same data files.
    if (std::ranges::contains(names_, file.name)) return;
    const fs::path place = directory_->path() / file.name;
    fs::create_directories(place.parent_path());
    write_file(place, file.copy_of.empty() ? file.text : read_file(file.copy_of));
    names_.push_back(file.name);
  }

  void print_results() {
    if (options_.json) {
      terminal_.out << exploration_json(explorations_, texts_);
      return;
    }
    const Exploration& first = explorations_.front();
    terminal_.out << Style{terminal_.out_colours}(Colour::bold, printable(first.scenario)) << "\n"
                  << "  " << say("explore.question", {{"worker", options_.crash}, {"seed", std::to_string(first.seed)}})
                  << "\n";
    for (std::size_t i = 0; i < explorations_.size(); ++i)
      terminal_.out << "\n"
                    << exploration_text(explorations_[i], files_[i], static_cast<std::size_t>(terminal_.columns),
                                        terminal_.out_colours);
    suggest_next_command();
  }

  std::string run_arguments() const {
    std::string words = override_options(options_.overrides);
    if (!options_.variant.empty()) words += " --variant " + shell_word(options_.variant);
    if (options_.seed) words += " --seed " + std::to_string(*options_.seed);
    return words;
  }

  void suggest_next_command() {
    const auto with_files = std::ranges::find_if(files_, [](const auto& names) { return !names.empty(); });
    SuggestedCommand suggestion;
    if (with_files != files_.end())
      suggestion = {"kafkasim run " + shell_path((fs::path{options_.out} / with_files->front()).string()),
                    {"explore.next.run"}};
    else if (!directory_ && std::ranges::any_of(texts_, [](const auto& texts) { return !texts.empty(); }))
      suggestion = {fmt::format("kafkasim explore {} --crash {}{} --out DIR", shell_path(options_.file),
                                shell_word(options_.crash), run_arguments()),
                    {"explore.next.out"}};
    else
      return;
    terminal_.out << "\n"
                  << commands_text({"summary.next"}, {suggestion},
                                   {terminal_.out_colours, static_cast<std::size_t>(terminal_.columns)});
  }

  const ExploreOptions& options_;
  const Terminal& terminal_;
  Progress progress_;
  ExploredFile file_;
  std::optional<ResultDirectory> directory_;
  std::vector<std::string> names_;               // all files written to the directory
  std::vector<Exploration> explorations_;        // by variant
  std::vector<std::vector<std::string>> texts_;  // by variant: the scenario of each harmful crash
  std::vector<std::vector<std::string>> files_;  // by variant: the file names of those scenarios
};

}  // namespace

int explore_command(const ExploreOptions& options, const Terminal& terminal) {
  return Explorer{options, terminal}.run();
}

}  // namespace kafkasim::sim
