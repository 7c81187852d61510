#include "sim/present/advice/comparison_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/questions/design_comparison.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/markdown_parts.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/advice/review_markdown.hpp"
#include "sim/present/advice/review_text.hpp"
#include "sim/present/advice/text_grid.hpp"
#include "sim/present/terminal/table_export.hpp"

namespace kafkasim::sim {
namespace {

// The differences of one row in one direction.
struct ChangedRowLine {
  RowDifference::Direction direction;
  const ReviewFault* fault;
  std::string text;

  std::string_view word() const {
    constexpr std::string_view kWords[] = {"worse", "better", "other"};
    return kWords[std::to_underlying(direction)];
  }
};

// The words that all outputs share.
class ComparisonWords {
 public:
  explicit ComparisonWords(const Review& both)
      : before_{both.designs.front()}, after_{both.designs.back()}, comparison_{compare_designs(before_, after_)} {}

  const std::vector<ChangedSetting>& settings() const { return comparison_.settings; }

  std::vector<std::string> setting_lines() const {
    std::vector<std::string> lines;
    lines.reserve(settings().size());
    for (const ChangedSetting& setting : settings())
      lines.push_back(fmt::format("{}: {} -> {}", setting.key, setting.before.value_or("not set"),
                                  setting.after.value_or("not set")));
    if (lines.empty()) lines.emplace_back("No setting differs.");
    return lines;
  }

  // The rows that got worse come first.
  std::vector<ChangedRowLine> row_lines() const {
    using enum RowDifference::Direction;
    std::vector<ChangedRowLine> lines;
    for (const RowDifference::Direction direction : {worse, better, other})
      for (const ComparedRow& row : comparison_.rows) {
        std::vector<std::string> texts;
        for (const RowDifference& difference : row.differences)
          if (difference.direction == direction) texts.push_back(text_of(row, difference));
        if (!texts.empty()) lines.push_back({direction, &fault_of(row), joined(texts, "; ")});
      }
    return lines;
  }

  std::string alike_rows() const {
    const auto count =
        std::ranges::count_if(comparison_.rows, [](const ComparedRow& row) { return row.differences.empty(); });
    return count == 1 ? "1 row is alike." : fmt::format("{} rows are alike.", count);
  }

  // The goals of the new design, with what has changed about them.
  std::vector<GoalSummary> goals() const {
    const std::vector<GoalSummary> earlier = goal_summaries(before_);
    std::vector<GoalSummary> goals = goal_summaries(after_);
    for (std::size_t i = 0; i < goals.size(); ++i) {
      const auto old = std::ranges::find(earlier, goals[i].label, &GoalSummary::label);
      const bool failed_before = old != earlier.end() && old->verdict == RowVerdict::failed;
      if (goals[i].verdict == RowVerdict::failed) goals[i].where += failed_before ? since_when(i) : " (new)";
      if (goals[i].verdict == RowVerdict::passed && failed_before) goals[i].where = "it failed before";
    }
    std::erase_if(goals, [](const GoalSummary& goal) { return goal.verdict == RowVerdict::not_applicable; });
    return goals;
  }

 private:
  const ReviewFault& fault_of(const ComparedRow& row) const {
    return row.after ? after_.design.faults[*row.after] : before_.design.faults[row.before.value()];
  }

  // For a goal that fails in both designs.
  std::string since_when(std::size_t goal) const {
    const std::string& name = after_.design.goals[goal].name;
    const auto new_rows = std::ranges::count_if(comparison_.rows, [&](const ComparedRow& row) {
      return row.after && fails_goal_named(after_, *row.after, name) &&
             !(row.before && fails_goal_named(before_, *row.before, name));
    });
    return new_rows == 0 ? " (also before)" : " (new in " + counted_faults(static_cast<std::size_t>(new_rows)) + ")";
  }

  static std::string subject_of(Figure figure) {
    if (figure == Figure::outage) return "write outage";
    if (figure == Figure::pause) return "partition pause";
    return figure == Figure::recovery ? "recovery" : "p99 from send() to processed";
  }

  static std::string side_of(const DesignReview& review, std::optional<std::size_t> index,
                             const RowDifference& difference) {
    if (!index) return "does not apply";
    const ReviewRow& row = review.rows[*index];
    switch (difference.subject) {
      case RowDifference::Subject::harm:
        return harm_cell(row, difference.harm);
      case RowDifference::Subject::figure: {
        const std::string cell = figure_cell(review.design.faults[*index], row, difference.figure);
        return cell == "-" ? "below 1 s" : cell;
      }
      case RowDifference::Subject::goal:
        return fails_goal_named(review, *index, difference.goal) ? "fails" : "holds";
      case RowDifference::Subject::test:
        break;
    }
    return (row.verdict() == RowVerdict::failed ? "FAIL, " : "") + design_cell(review, *index).text;
  }

  std::string text_of(const ComparedRow& row, const RowDifference& difference) const {
    std::string subject;
    if (difference.subject == RowDifference::Subject::figure) subject = subject_of(difference.figure) + " ";
    if (difference.subject == RowDifference::Subject::goal)
      subject = "\"" + std::ranges::find(after_.design.goals, difference.goal, &ReviewGoal::name)->label + "\" ";
    return fmt::format("{}{} -> {}", subject, side_of(before_, row.before, difference),
                       side_of(after_, row.after, difference));
  }

  const DesignReview &before_, &after_;
  DesignComparison comparison_;
};

std::string changed_rows_text(const ComparisonWords& words, const TextOptions& options) {
  constexpr Colour kColours[] = {Colour::red, Colour::green, Colour::yellow};
  constexpr std::size_t kWordWidth = 8, kMaxLabelWidth = 48;
  const std::vector<ChangedRowLine> lines = words.row_lines();
  const auto label_of = [](const ChangedRowLine& line) {
    return cut_short(printable_line(line.fault->label), kMaxLabelWidth);
  };
  std::size_t widest = 0;
  for (const ChangedRowLine& line : lines) widest = std::max(widest, width(label_of(line)));
  std::string text;
  for (const ChangedRowLine& line : lines) {
    const std::string word = Style{options.coloured}(kColours[std::to_underlying(line.direction)],
                                                     pad_right(std::string{line.word()}, kWordWidth));
    text += hanging_text("  " + word + pad_right(label_of(line), widest + 2), 2 + kWordWidth + widest + 2, line.text,
                         options.columns);
  }
  return text + "  " + words.alike_rows() + "\n";
}

}  // namespace

std::string design_comparison_text(const Review& both, const TextOptions& options) {
  const ComparisonWords words{both};
  const std::string heading =
      printable_line(fmt::format("Changed from {} to {}", both.designs.front().heading, both.designs.back().heading));
  std::string text =
      review_heading(both, options) + notes_text(heading.c_str(), words.setting_lines(), options.columns).substr(1);
  text += "\n" + changed_rows_text(words, options);
  text += hanging_text("  ", 2, estimate_legend(both), options.columns);
  std::vector<GridRow> goals;
  for (const GoalSummary& goal : words.goals())
    goals.push_back({verdict_mark(goal.verdict), {goal.label}, {goal.where}});
  return text + "\n" + grid_text(std::move(goals), SIZE_MAX, Style{options.coloured}) +
         notes_text("Not tested", omission_notes(both, RowVerdict::not_tested), options.columns);
}

std::string design_comparison_markdown(const Review& both, const std::string& command, const std::string& picture) {
  const ComparisonWords words{both};
  std::string text = fmt::format("## {}: {}\n\nChanged settings:\n\n{}",
                                 escaped_for_markdown(both.designs.back().design.scenario->name),
                                 markdown_verdict(both.verdict()), markdown_list(words.setting_lines()));
  std::vector<std::vector<std::string>> rows{{"Change", "Fault", "Before -> after"}};
  for (const ChangedRowLine& line : words.row_lines()) {
    const bool is_worse = line.direction == RowDifference::Direction::worse;
    rows.push_back({is_worse ? "**worse**" : std::string{line.word()}, escaped_for_markdown(line.fault->label),
                    escaped_for_markdown(line.text)});
  }
  if (rows.size() > 1) text += markdown_grid(rows, SIZE_MAX);
  text += words.alike_rows() + "\n\n";
  for (const GoalSummary& goal : words.goals())
    text += fmt::format("- {}: {}\n", markdown_verdict(goal.verdict),
                        escaped_for_markdown(goal.where.empty() ? goal.label : goal.label + ": " + goal.where));
  return text + "\n" + markdown_appendix(both, command, picture);
}

void write_design_comparison(JsonWriter& json, const Review& both) {
  const ComparisonWords words{both};
  json.begin_object();
  json.key("settings").list(words.settings(), [&](const ChangedSetting& setting) {
    const std::string before = setting.before.value_or(""), after = setting.after.value_or("");
    json.record({{"key", setting.key}, {"before", JsonScalar::or_null(before)}, {"after", JsonScalar::or_null(after)}});
  });
  json.key("rows").list(words.row_lines(), [&](const ChangedRowLine& line) {
    json.record({{"fault", line.fault->name}, {"change", line.word()}, {"text", line.text}});
  });
  json.end_object();
}

}  // namespace kafkasim::sim
