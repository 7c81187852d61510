#include "sim/cli/review/review_command.hpp"

#include <ostream>

#include "sim/cli/review/review_loading.hpp"
#include "sim/cli/review/review_output.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/advice/review_markdown.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

// The review of one file, with or without --fix.
class ReviewCommand {
 public:
  ReviewCommand(const ReviewOptions& options, const Terminal& terminal)
      : options_{options}, terminal_{terminal}, output_{options, terminal} {}

  int run() {
    std::optional<Review> review = load_reviewed_file(options_.file, options_, terminal_);
    if (!review) return exit_code::usage;
    if (options_.fix) require_one_design(*review, "--fix repairs");
    if (options_.fix && output_.prints_csv())
      throw OutputError{"--fix: a CSV table has no place for the changes; use --table md, --table FILE.csv or --json"};
    output_.check_for(*review);
    return finish(
        review_with_progress(std::move(*review), options_, terminal_, [&](const Review& rows) { print_rows(rows); }));
  }

 private:
  int finish(const ReviewOutcome& outcome) {
    const Review& review = outcome.review;
    if (outcome.stop && review.designs.front().rows[kRowWithoutFault].runs.empty()) throw RunStopped{*outcome.stop};
    if (!has_rows_) print_rows(review);
    if (outcome.fix) add_fix(review, *outcome.fix);
    const std::string command = own_line(review) + (fix_ ? " --fix" : "");
    return output_.finish(
        {.review = review,
         .text = [&](const TextOptions& text) { return review_ending(fix_, text); },
         .markdown = [&](const std::string& picture) { return review_markdown(review, fix_, command, picture); },
         .json_members =
             [&](JsonWriter& json) {
               if (fix_) write_review_fix(json.key("fix"), *fix_);
             },
         .next = next_commands(review),
         .stop = outcome.stop});
  }

  // The text has the table before the search of --fix begins. JSON and a printed table are one document.
  void print_rows(const Review& review) {
    has_rows_ = true;
    if (output_.prints_text()) terminal_.out << review_text(review, output_.text_options()) << std::flush;
  }

  std::string own_line(const Review& review) const {
    return review_command_line(file_argument(review.source.file), review.source.overrides, options_);
  }

  void add_fix(const Review& review, const ReviewFix& found) {
    fix_ = describe_fix(review, found);
    if (fix_->changes.empty()) return;
    ReviewOptions repeated = options_;
    if (fix_->verdict == RowVerdict::failed) repeated.seeds = fix_->seeds;  // a goal may fail only with a new seed
    fix_->command = review_command_line(file_argument(review.source.file), found.changed.source.overrides, repeated);
  }

  std::vector<SuggestedCommand> next_commands(const Review& review) const {
    if (fix_ && !fix_->command.empty()) return {{fix_->command}};
    if (const std::string worst = worst_run_options(review); !worst.empty()) {
      const ReviewSource& source = review.source;
      const SuggestedCommand why{
          "kafkasim why " + file_argument(source.file) + override_options(source.overrides) + worst,
          {"summary.next.also", {{"commands", "run, plot"}}}};
      if (fix_ || review.designs.size() > 1 || !source.overrides.varied.empty()) return {why};
      return {{own_line(review) + " --fix"}, why};
    }
    if (output_.has_files()) return {};
    return {{own_line(review) + " --table review.md -o review.png"}};
  }

  const ReviewOptions& options_;
  const Terminal& terminal_;
  ReviewOutput output_;
  std::optional<FixReport> fix_;
  bool has_rows_ = false;  // print_rows() was called
};

}  // namespace

int review_command(const ReviewOptions& options, const Terminal& terminal) {
  if (options.seeds && options.seeds->first == 0)
    throw OutputError{"--seeds: the runs of a review have the seeds 1, 2, 3 and so on"};
  if (!options.new_file.empty()) return review_comparison_command(options, terminal);
  if (options.boundary) return review_boundary_command(options, terminal);
  return ReviewCommand{options, terminal}.run();
}

}  // namespace kafkasim::sim
