// `kafkasim review --boundary`.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/cli/review/review_loading.hpp"
#include "sim/cli/review/review_output.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/present/advice/boundary_text.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/reader/load_factor.hpp"

namespace kafkasim::sim {
namespace {

void add_boundary_values(const std::string& range, const std::string& precision, BoundaryQuestion& question) {
  const auto texts = boundary_values(range, precision);
  if (!texts) throw OutputError{fmt::format("--boundary {}: {}", question.path.text(), texts.error())};
  for (const std::string& text : split_values(*texts)) {
    const double number = read_unit_number(text).value().number();
    if (!question.numbers.empty() && number <= question.numbers.back()) continue;
    question.values.push_back(text);
    question.numbers.push_back(number);
  }
}

BoundaryQuestion read_boundary_question(const std::string& option, const std::string& given_precision) {
  constexpr const char* kStepOfLoad = "0.1";
  constexpr double kLowestLoad = 0.1, kLongestCountedRange = 2000;
  const std::size_t equals = std::min(option.find('='), option.size());
  const std::string range = option.substr(std::min(equals + 1, option.size()));
  if (equals == 0 || !range.contains(".."))
    throw OutputError{"--boundary: write PATH=LOW..HIGH, such as billing.members=4..24 or load=1..4"};
  const KeyPath path = KeyPath::parse(option.substr(0, equals));
  const bool is_load = is_load_factor(path);
  if (is_load && range.find_first_not_of("0123456789.") != std::string::npos)
    throw OutputError{"--boundary load: write two factors without a unit, such as load=1..4"};

  BoundaryQuestion question{.path = path, .values = {}, .numbers = {}};
  add_boundary_values(range, given_precision.empty() && is_load ? kStepOfLoad : given_precision, question);
  const std::string lowest = question.values.front();
  const bool is_count_range = !is_load && given_precision.empty() && path.setting().empty() &&
                              std::ranges::all_of(question.values, is_count) && !path.text().ends_with(".ms") &&
                              question.numbers.back() - question.numbers.front() <= kLongestCountedRange;
  if (is_count_range) {
    question = {.path = path, .values = {}, .numbers = {}, .counts_things = true};
    add_boundary_values(range, "1", question);
  } else if (is_load && question.numbers.front() > kLowestLoad) {
    question = {.path = path, .values = {}, .numbers = {}};
    add_boundary_values(fmt::format("{}..{}", kLowestLoad, lowest), kStepOfLoad, question);
    question.first_wanted = question.values.size() - 1;
    add_boundary_values(range, given_precision.empty() ? kStepOfLoad : given_precision, question);
  }
  return question;
}

ReviewBoundary boundary_with_progress(const Review& review, BoundaryQuestion question, const ReviewOptions& options,
                                      const Terminal& terminal) {
  Progress progress{terminal};
  const ProgressLine line{progress};
  return find_boundary(review, std::move(question), {.seeds = options.seeds, .scale = options.scale},
                       host_with_progress(options.jobs, progress), listener_with_notes(options, terminal, progress));
}

}  // namespace

int review_boundary_command(const ReviewOptions& options, const Terminal& terminal) {
  const std::string& option = options.boundary.value();
  BoundaryQuestion question = read_boundary_question(option, options.precision);
  const ReviewOutput output{options, terminal};
  const std::optional<Review> original = load_reviewed_file(options.file, options, terminal);
  if (!original) return exit_code::usage;
  require_one_design(*original, "--boundary searches for");
  output.check_for(*original);

  const ReviewBoundary boundary = boundary_with_progress(*original, std::move(question), options, terminal);
  if (boundary.stop && boundary.tried.empty()) throw RunStopped{*boundary.stop};
  const std::string file = file_argument(original->source.file);
  const std::string command = review_command_line(file, original->source.overrides, options) + " --boundary " +
                              shell_word(option) +
                              (options.precision.empty() ? "" : " --precision " + shell_word(options.precision));
  const std::size_t suggested = boundary.answer().value_or(boundary.shown_failure(boundary.ranges().front()));
  const Review shown = boundary.as_review();
  return output.finish(
      {.review = shown,
       .text = [&](const TextOptions& text) { return review_boundary_text(boundary, text) + review_ending({}, text); },
       .markdown = [&](const std::string& picture) { return review_boundary_markdown(boundary, command, picture); },
       .json_members = [&](JsonWriter& json) { write_review_boundary(json.key("boundary"), boundary); },
       .next = {{review_command_line(file, boundary.tried.at(suggested).review.source.overrides, options)}},
       .stop = boundary.stop});
}

}  // namespace kafkasim::sim
