#include "sim/cli/review/review_command.hpp"

#include <filesystem>
#include <ostream>

#include <fmt/format.h>

#include "sim/advice/review/chosen_fault.hpp"
#include "sim/advice/review/review.hpp"
#include "sim/cli/judge_threads.hpp"
#include "sim/cli/output/table_output.hpp"
#include "sim/cli/plot/picture_file.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/advice/review_json.hpp"
#include "sim/present/advice/review_markdown.hpp"
#include "sim/present/advice/review_picture.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/scenario/change/shell_text.hpp"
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

JudgeHost host_with_progress(std::size_t jobs, Progress& progress) {
  JudgeHost host = host_with_threads(
      jobs, [&progress](std::size_t done, std::size_t of) { progress.show_bar(done, of, "runs", 0); });
  host.for_each = [&progress, for_each = host.for_each](std::size_t count, const auto& work) {
    progress.begin_step();
    for_each(count, work);
  };
  return host;
}

class ReviewCommand {
 public:
  ReviewCommand(const ReviewOptions& options, const Terminal& terminal)
      : options_{options}, terminal_{terminal}, table_{options.table, options.json ? "--json" : nullptr} {
    if (!options.picture.empty()) picture_.emplace(options.picture, true);
  }

  int run() {
    if (options_.seeds && options_.seeds->first == 0)
      throw OutputError{"--seeds: the runs of a review have the seeds 1, 2, 3 and so on"};
    RunOptions run;
    run.files = {scenario_file(options_.file)};
    run.variants = options_.variants;
    run.overrides = options_.overrides;
    run = with_saved_run(std::move(run), terminal_);
    reject_journal(run, "review");
    if (run.files.size() > 1)
      throw OutputError{options_.file + ": contains several scenarios; name one of them: " + run.files.front()};
    std::optional<Review> review = load_review(run, true, terminal_);
    if (!review) return exit_code::usage;
    if (options_.fix && !is_one_design(*review))
      throw OutputError{"--fix repairs one design; select it with --variant, and use --set instead of --vary"};
    if (options_.fix && table_.is_printed() && table_.is_csv())
      throw OutputError{"--fix: a CSV table has no place for the changes; use --table md, --table FILE.csv or --json"};
    if (picture_) {
      picture_->check();
      require_room_for_designs(*review);
    }
    return finish(review_with_progress(std::move(*review)));
  }

 private:
  ReviewOutcome review_with_progress(Review pending) {
    Progress progress{terminal_};
    const ProgressLine line{progress};
    const auto print_table = [&](const Review& review) {
      progress.clear();
      terminal_.err << review_warning_lines(review);
      print_rows(review);
    };
    const auto print_scales = [&](const Review& review) {
      progress.clear();
      for (const std::string& note : scale_notes(review, options_.scale)) terminal_.err << printable_line(note) << "\n";
    };
    return run_review(
        std::move(pending), {.seeds = options_.seeds, .searches_fix = options_.fix, .scale = options_.scale},
        host_with_progress(options_.jobs, progress), {.scales_are_known = print_scales, .rows_are_known = print_table});
  }

  int finish(const ReviewOutcome& outcome) {
    const Review& review = outcome.review;
    if (outcome.stop) stop_early(review, *outcome.stop);
    if (outcome.fix) add_fix(review, *outcome.fix);
    print_ending(review, true);
    if (table_.is_requested() && !table_.is_printed()) write_table(review);
    if (picture_) picture_->write(review_chart(review), terminal_);
    const RowVerdict verdict = review.verdict();
    return verdict == RowVerdict::failed   ? exit_code::fails
           : verdict == RowVerdict::passed ? exit_code::holds
                                           : exit_code::limit;
  }

  [[noreturn]] void stop_early(const Review& review, const RunStopped& stopped) {
    if (review.designs.front().rows[kRowWithoutFault].runs.empty()) throw stopped;
    const WritingResults writing;
    const char* state = has_rows_ ? "the search for changes has not finished, and no file was written"
                                  : "the output has only the finished rows, and no file was written";
    if (!has_rows_) print_rows(review);
    print_ending(review, false);
    throw RunStopped{stopped.reason(), std::string{stopped.what()} + (*stopped.what() == '\0' ? "" : "\n  ") + state};
  }

  static bool is_one_design(const Review& review) {
    return review.designs.size() == 1 && review.source.overrides.varied.empty();
  }

  // The scenario and its changes, as arguments. A user must save standard input to a file first.
  static std::string design_arguments(const std::string& file, const Overrides& overrides) {
    return " " + (file == "-" ? "FILE" : shell_path(short_name(file))) + override_options(overrides);
  }

  std::string review_line(const std::string& file, const Overrides& overrides, std::optional<SeedRange> seeds) const {
    std::string words = "kafkasim review" + design_arguments(file, overrides) + variant_options(options_.variants);
    if (options_.scale) words += " --scale " + std::to_string(*options_.scale);
    return seeds ? fmt::format("{} --seeds {}..{}", words, seeds->first, seeds->second) : words;
  }

  std::string own_line(const Review& review) const {
    return review_line(review.source.file, review.source.overrides, options_.seeds);
  }

  void add_fix(const Review& review, const ReviewFix& found) {
    fix_ = describe_fix(review, found);
    // A goal may fail only with one of the new seeds.
    if (!fix_->changes.empty())
      fix_->command = review_line(review.source.file, found.changed.source.overrides,
                                  fix_->verdict == RowVerdict::failed ? fix_->seeds : options_.seeds);
  }

  std::vector<SuggestedCommand> next_commands(const Review& review) const {
    if (fix_ && !fix_->command.empty()) return {{fix_->command}};
    if (const std::string worst = worst_run_options(review); !worst.empty()) {
      const SuggestedCommand why{"kafkasim why" + design_arguments(review.source.file, review.source.overrides) + worst,
                                 {"summary.next.also", {{"commands", "run, plot"}}}};
      if (fix_ || !is_one_design(review)) return {why};
      return {{own_line(review) + " --fix"}, why};
    }
    if (table_.is_requested() || picture_) return {};
    return {{own_line(review) + " --table review.md -o review.png"}};
  }

  TextOptions text_options(std::vector<SuggestedCommand> next) const {
    return {terminal_.out_colours, static_cast<std::size_t>(terminal_.columns), std::move(next)};
  }

  // JSON and a printed table are one document, which print_ending() writes.
  void print_rows(const Review& review) {
    has_rows_ = true;
    if (!options_.json && !table_.is_printed()) terminal_.out << review_text(review, text_options({})) << std::flush;
  }

  void print_ending(const Review& review, bool is_complete) const {
    if (options_.json) {
      JsonWriter json;
      write_review(json, review, fix_);
      terminal_.out << json.take() << "\n";
    } else if (table_.is_printed()) {
      write_table(review);
    } else {
      terminal_.out << review_ending(
          fix_, text_options(is_complete ? next_commands(review) : std::vector<SuggestedCommand>{}));
    }
    terminal_.out.flush();
  }

  void write_table(const Review& review) const {
    namespace fs = std::filesystem;
    std::string picture = options_.picture.ends_with(".pdf") ? "" : options_.picture;
    if (!picture.empty() && !table_.is_printed())
      picture = fs::proximate(picture, fs::absolute(options_.table).parent_path()).string();
    table_.write(table_.is_csv() ? review_csv(review)
                                 : review_markdown(review, fix_, own_line(review) + (fix_ ? " --fix" : ""), picture),
                 terminal_.out);
  }

  const ReviewOptions& options_;
  const Terminal& terminal_;
  TableOutput table_;
  std::optional<PictureFile> picture_;
  std::optional<FixReport> fix_;
  bool has_rows_ = false;  // print_rows() was called
};

}  // namespace

int review_command(const ReviewOptions& options, const Terminal& terminal) {
  return ReviewCommand{options, terminal}.run();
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
