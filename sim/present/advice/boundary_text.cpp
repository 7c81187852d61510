#include "sim/present/advice/boundary_text.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/markdown_parts.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/advice/review_markdown.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/present/advice/text_grid.hpp"
#include "sim/present/terminal/table_export.hpp"
#include "sim/scenario/reader/load_factor.hpp"

namespace kafkasim::sim {
namespace {

// The words that all outputs share.
class BoundaryWords {
 public:
  explicit BoundaryWords(const ReviewBoundary& boundary) : boundary_{boundary}, question_{boundary.question} {}

  std::string values_of(const BoundaryRange& range) const {
    return value(range.first) + (range.last > range.first ? " to " + value(range.last) : "");
  }

  // A range holds only if both of its ends have passed a whole review.
  RowVerdict verdict_of(const BoundaryRange& range) const {
    if (range.fails) return RowVerdict::failed;
    const bool holds =
        reviewed(range.first).verdict() == RowVerdict::passed && reviewed(range.last).verdict() == RowVerdict::passed;
    return holds ? RowVerdict::passed : RowVerdict::not_tested;
  }

  std::string detail_of(const BoundaryRange& range) const {
    if (range.fails) {
      const std::size_t shown = boundary_.shown_failure(range);
      return fmt::format("With {}, {}.", setting(shown), failed_rows(reviewed(shown)));
    }
    if (verdict_of(range) != RowVerdict::passed) return "No goal fails, but not all rows are tested.";
    std::vector<std::string> recoveries;
    for (const std::size_t end :
         range.last > range.first ? std::vector{range.first, range.last} : std::vector{range.first})
      if (const std::string longest = longest_recovery(reviewed(end)); !longest.empty())
        recoveries.push_back(longest + " with " + setting(end));
    return recoveries.empty() ? "All goals hold." : "The longest recovery is " + joined(recoveries, ", and ") + ".";
  }

  std::string conclusion() const {
    if (boundary_.stop) return "The search was stopped, so the ranges can still change.";
    const std::optional<std::size_t> answer = boundary_.answer();
    if (!answer) return "A goal fails with each value that was tried.";
    const std::vector<BoundaryRange> ranges = boundary_.ranges();
    const auto holding = std::ranges::find(ranges, false, &BoundaryRange::fails);
    const std::string& only_fault = reviewed(*answer).design.only_fault;
    const std::string limit = only_fault.empty() ? "" : " Only the fault " + only_fault + " was tested.";
    return fmt::format("{} {}{}", verdict_of(*holding) == RowVerdict::passed ? "All goals hold" : "No goal fails",
                       holding_values(ranges, *answer), limit);
  }

  std::string method() const {
    std::vector<std::string> whole, probed;
    for (const auto& [position, tried] : boundary_.tried) (tried.is_whole ? whole : probed).push_back(value(position));
    std::string text = whole.empty() ? "" : "The whole review ran with " + joined(whole) + ". ";
    if (!probed.empty())
      text += fmt::format("With {}, the search tried {}. ", joined(probed),
                          boundary_.probed_faults.empty() ? "no fault" : "only " + joined(boundary_.probed_faults));
    return text + "Review a value before you choose it, because other values can have another verdict.";
  }

 private:
  const std::string& value(std::size_t position) const { return question_.values[position]; }
  std::string setting(std::size_t position) const { return question_.path.text() + "=" + value(position); }
  const DesignReview& reviewed(std::size_t position) const {
    return boundary_.tried.at(position).review.designs.front();
  }

  // The end of the sentence "All goals hold ...", and remarks on it.
  std::string holding_values(const std::vector<BoundaryRange>& ranges, std::size_t answer) const {
    if (ranges.size() > 2) {
      std::vector<std::string> values;
      for (const BoundaryRange& range : ranges)
        if (!range.fails) values.push_back(values_of(range));
      return fmt::format("only with {}={}.", question_.path.text(), joined(values, ", and "));
    }
    if (is_load_factor(question_.path) && !ranges.front().fails) {
      const std::string load = value(answer) + " times the load" + total_rate(reviewed(answer));
      if (ranges.size() == 1) return "up to at least " + load + ".";
      const std::size_t failing = ranges.back().first;
      return fmt::format("up to {}.{}{}", load,
                         question_.numbers[failing] <= 1 ? " The design fails at its own load." : "",
                         hardware_remark(reviewed(failing)));
    }
    if (ranges.size() == 1) return "in this whole range.";
    return (ranges.front().fails ? "from " : "up to ") + setting(answer) + ".";
  }

  static std::string failed_rows(const DesignReview& review) {
    constexpr std::size_t kMostNamedRows = 3;
    std::vector<std::string> rows;
    for (std::size_t i = 0; i < review.rows.size(); ++i) {
      if (review.rows[i].verdict() != RowVerdict::failed) continue;
      const DesignCell cell = design_cell(review, i);
      const bool note_names_goal = cell.kind == DesignCell::Kind::late && cell.text == kFailsAGoal;
      const std::string& reason = note_names_goal ? cell.note : cell.text;
      if (i == kRowWithoutFault) return "the design fails without a fault: " + reason;
      rows.push_back(fmt::format("\"{}\" fails: {}", review.design.faults[i].label, reason));
    }
    if (rows.size() > kMostNamedRows) {
      const std::size_t others = rows.size() - kMostNamedRows + 1;
      rows.resize(kMostNamedRows);
      rows.back() = fmt::format("{} more rows fail", others);
    }
    return joined(rows, "; ");
  }

  static std::string longest_recovery(const DesignReview& review) {
    DesignCell longest;
    for (std::size_t i = 0; i < review.rows.size(); ++i)
      if (DesignCell cell = design_cell(review, i); cell.recovery > longest.recovery) longest = std::move(cell);
    return longest.text;
  }

  static std::string total_rate(const DesignReview& review) {
    double records = 0;
    for (const ProducerSpec& producer : review.design.traffic.producers) records += records_per_second(producer);
    return records < 1 ? "" : " (" + grouped(std::llround(records)) + " records/s)";
  }

  // The load of a broker can double under a fault.
  static std::string hardware_remark(const DesignReview& failing) {
    constexpr double kLimitingShare = 0.5;
    for (const auto& [scale, cycles] : failing.baselines) {
      const BrokerLoad& load = cycles.begin()->second.front().work.busiest_broker;
      if (std::max({load.network_threads, load.io_threads, load.disk, load.link}) >= kLimitingShare)
        return " A broker's threads, disk or links are then at least half busy, so this limit rests on estimated "
               "hardware.";
    }
    return "";
  }

  const ReviewBoundary& boundary_;
  const BoundaryQuestion& question_;
};

}  // namespace

std::string review_boundary_text(const ReviewBoundary& boundary, const TextOptions& options) {
  const BoundaryWords words{boundary};
  const Style style{options.coloured};
  const Review review = boundary.as_review();
  const std::string key = printable_line(boundary.question.path.text());
  std::size_t widest = width(key);
  for (const BoundaryRange& range : boundary.ranges()) widest = std::max(widest, width(words.values_of(range)));

  std::string text = review_heading(review, options) + "      " + key + "\n";
  for (const BoundaryRange& range : boundary.ranges()) {
    const GridCell mark = verdict_mark(words.verdict_of(range));
    const std::string values = "  " + pad_right(words.values_of(range), widest + 2);
    text += hanging_text(style(mark.colour, mark.text) + values, width(mark.text + values), words.detail_of(range),
                         options.columns);
  }
  text += "\n" + hanging_text("", 0, words.conclusion(), options.columns);
  text += hanging_text("", 0, words.method() + " " + estimate_legend(review), options.columns);
  return text + review_limits_text(review, options);
}

std::string review_boundary_markdown(const ReviewBoundary& boundary, const std::string& command,
                                     const std::string& picture) {
  const BoundaryWords words{boundary};
  const Review review = boundary.as_review();
  std::vector<std::vector<std::string>> rows{{"Verdict", escaped_for_markdown(boundary.question.path.text()), "Rows"}};
  for (const BoundaryRange& range : boundary.ranges())
    rows.push_back({markdown_verdict(words.verdict_of(range)), escaped_for_markdown(words.values_of(range)),
                    escaped_for_markdown(words.detail_of(range))});
  return fmt::format("# {}\n\n{}\n\n{}{}\n\n{}", escaped_for_markdown(review_title(review)),
                     escaped_for_markdown(words.conclusion()), markdown_grid(rows, SIZE_MAX),
                     escaped_for_markdown(words.method()), markdown_appendix(review, command, picture));
}

void write_review_boundary(JsonWriter& json, const ReviewBoundary& boundary) {
  const BoundaryWords words{boundary};
  const std::vector<std::string>& values = boundary.question.values;
  const std::optional<std::size_t> answer = boundary.stop ? std::nullopt : boundary.answer();
  json.begin_object();
  json.fields({{"key", boundary.question.path.text()},
               {"answer", JsonScalar::or_null(answer ? std::string_view{values[*answer]} : "")},
               {"is_finished", !boundary.stop.has_value()}});
  json.key("ranges").list(boundary.ranges(), [&](const BoundaryRange& range) {
    json.record(
        {{"from", values[range.first]}, {"to", values[range.last]}, {"verdict", name(words.verdict_of(range))}});
  });
  json.key("tried").begin_array();
  for (const auto& [position, tried] : boundary.tried)
    json.record({{"value", values[position]}, {"fails", tried.fails()}, {"all_rows", tried.is_whole}});
  json.end_array();
  json.end_object();
}

}  // namespace kafkasim::sim
