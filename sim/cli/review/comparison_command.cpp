// `kafkasim review OLD NEW`.
#include <utility>

#include "sim/cli/review/review_loading.hpp"
#include "sim/cli/review/review_output.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/comparison_text.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {

int review_comparison_command(const ReviewOptions& options, const Terminal& terminal) {
  if (options.file == "-" && options.new_file == "-")
    throw OutputError{"only one of the two files can be standard input"};
  const ReviewOutput output{options, terminal};
  std::optional<Review> before = load_reviewed_file(options.file, options, terminal, /*may_lack_fault=*/true);
  std::optional<Review> after = load_reviewed_file(options.new_file, options, terminal);
  if (!before || !after) return exit_code::usage;
  for (Review* review : {&*before, &*after}) {
    const std::string file = review->source.file == "-" ? "standard input" : short_name(review->source.file);
    require_one_design(*review, file + ": each of two compared files must have");
    check_own_faults(*review);
    review->designs.front().heading = file;
  }
  output.check_for(*after);
  const std::string files = file_argument(before->source.file) + " " + file_argument(after->source.file);
  const std::string command = review_command_line(files, options.overrides, options);

  // The new design runs first, so that a stopped command has its verdict if possible.
  ReviewOutcome outcome = review_with_progress(*std::move(after), options, terminal);
  if (outcome.stop && outcome.review.designs.front().rows[kRowWithoutFault].runs.empty())
    throw RunStopped{*outcome.stop};
  ReviewOutcome earlier = outcome.stop ? ReviewOutcome{*std::move(before), {}, outcome.stop}
                                       : review_with_progress(*std::move(before), options, terminal);
  Review& both = outcome.review;
  std::vector<SuggestedCommand> next;
  if (const std::string worst = worst_run_options(both); !worst.empty())
    next.push_back(
        {"kafkasim why " + file_argument(both.source.file) + override_options(both.source.overrides) + worst});
  both.designs.insert(both.designs.begin(), std::move(earlier.review.designs.front()));
  both.deciding_design = 1;
  return output.finish(
      {.review = both,
       .text = [&](const TextOptions& text) { return design_comparison_text(both, text) + review_ending({}, text); },
       .markdown = [&](const std::string& picture) { return design_comparison_markdown(both, command, picture); },
       .json_members = [&](JsonWriter& json) { write_design_comparison(json.key("comparison"), both); },
       .next = std::move(next),
       .stop = earlier.stop});
}

}  // namespace kafkasim::sim
