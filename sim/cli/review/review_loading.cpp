#include "sim/cli/review/review_loading.hpp"

#include <ostream>

#include <fmt/format.h>

#include "sim/advice/review/chosen_fault.hpp"
#include "sim/cli/judge_threads.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxDesigns = 64;

void print_review_findings(std::vector<Diagnostic> findings, const Terminal& terminal) {
  make_printable(findings);
  if (!findings.empty())
    terminal.err << render_within(findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
}

// Returns nothing after it has printed errors. The warnings are left to the caller's own load unless `warns` is set.
std::optional<Review> load_review(const RunOptions& options, bool warns, const Terminal& terminal) {
  ReviewSource source{options.files.front(), "", options.overrides.without_fault(), {}};
  LoadedFiles loaded = load_files({source.file}, {.overrides = source.overrides,
                                                  .seed = {},
                                                  .variants = options.variants,
                                                  .checks_varied = !options.is_unchanged_rerun});
  if (warns || loaded.scenarios.empty()) print_review_findings(loaded.findings, terminal);
  if (loaded.scenarios.empty()) return std::nullopt;
  source.text = std::move(loaded.texts.front());
  source.variants = std::move(loaded.scenarios.front());
  keep_variants(source.variants, options.variants);
  if (source.variants.size() > kMaxDesigns)
    throw OutputError{
        fmt::format("a review can compare at most {} designs, and this one has {}; select some with --variant, or vary "
                    "fewer values",
                    kMaxDesigns, grouped(std::ssize(source.variants)))};
  Diagnostics diagnostics;
  std::optional<Review> review = prepare_review(std::move(source), diagnostics);
  print_review_findings(diagnostics.sorted(), terminal);
  return review;
}

}  // namespace

std::optional<Review> load_reviewed_file(const std::string& file, const ReviewOptions& options,
                                         const Terminal& terminal, bool may_lack_fault) {
  RunOptions run;
  run.files = {scenario_file(file)};
  run.variants = options.variants;
  run.overrides = options.overrides;
  run = with_saved_run(std::move(run), terminal);
  reject_journal(run, "review");
  if (run.files.size() > 1)
    throw OutputError{file + ": contains several scenarios; name one of them: " + run.files.front()};
  std::optional<Review> review = load_review(run, true, terminal);
  if (!review || options.fault.empty()) return review;
  ReviewSource source = review->source;
  source.only_fault = may_lack_fault ? name_of_label(options.fault) : known_fault_name(*review, options.fault);
  Diagnostics already_printed;
  return prepare_review(std::move(source), already_printed);
}

void require_one_design(const Review& review, const std::string& subject) {
  if (review.designs.size() > 1 || !review.source.overrides.varied.empty())
    throw OutputError{subject + " one design; select it with --variant, and use --set instead of --vary"};
}

JudgeHost host_with_progress(std::size_t jobs, Progress& progress) {
  JudgeHost host = host_with_threads(
      jobs, [&progress](std::size_t done, std::size_t of) { progress.show_bar(done, of, "runs", 0); });
  host.for_each = [&progress, for_each = host.for_each](std::size_t count, const auto& work) {
    progress.begin_step();
    for_each(count, work);
  };
  return host;
}

ReviewListener listener_with_notes(const ReviewOptions& options, const Terminal& terminal, Progress& progress) {
  const auto print_scales = [&](const Review& review) {
    progress.clear();
    for (const std::string& note : scale_notes(review, options.scale)) terminal.err << printable_line(note) << "\n";
  };
  const auto print_warnings = [&](const Review& review) {
    progress.clear();
    terminal.err << review_warning_lines(review);
  };
  return {.scales_are_known = print_scales, .rows_are_known = print_warnings};
}

ReviewOutcome review_with_progress(Review pending, const ReviewOptions& options, const Terminal& terminal,
                                   const std::function<void(const Review&)>& rows_are_known) {
  Progress progress{terminal};
  const ProgressLine line{progress};
  const ReviewListener notes = listener_with_notes(options, terminal, progress);
  const auto print_rows = [&](const Review& review) {
    notes.rows_are_known(review);
    if (rows_are_known) rows_are_known(review);
  };
  return run_review(std::move(pending), {.seeds = options.seeds, .searches_fix = options.fix, .scale = options.scale},
                    host_with_progress(options.jobs, progress),
                    {.scales_are_known = notes.scales_are_known, .rows_are_known = print_rows});
}

bool resolve_fault(RunOptions& options, const Terminal& terminal) {
  if (!options.overrides.fault) return true;
  if (options.files.size() > 1) throw OutputError{"--fault: give only one scenario"};
  if (options.seeds)
    throw OutputError{"--fault: each seed has its own target and time; use --seed N, or kafkasim review --seeds"};
  if (options.focus) throw OutputError{"--fault: a run of a review needs its whole load; leave out --focus"};
  const std::string name = options.overrides.fault->name;
  std::optional<Review> review = load_review(options, false, terminal);
  if (!review) return false;
  options.overrides = review->source.overrides;
  Progress progress{terminal};
  const ProgressLine line{progress};
  ChosenFault chosen =
      choose_fault_run(std::move(*review), name, options.seed, host_with_progress(options.jobs, progress));
  options.overrides.fault = std::move(chosen.fault);
  options.seed = chosen.seed;
  return true;
}

bool check_review(const std::string& file, const Overrides& overrides, const Terminal& terminal) {
  RunOptions options;
  options.files = {file};
  options.overrides = overrides;
  const std::optional<Review> review = load_review(options, false, terminal);
  if (review) check_own_faults(*review);
  return review.has_value();
}

}  // namespace kafkasim::sim
