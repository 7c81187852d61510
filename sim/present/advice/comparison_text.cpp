#include "sim/present/advice/comparison_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/questions/design_comparison.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/alert_cells.hpp"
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

struct ComparedGoal {
  GoalSummary now;
  std::string history;  // such as "also before"; it can be empty

  std::string remark() const {
    return now.where.empty() || history.empty() ? now.where + history : now.where + " (" + history + ")";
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
    const std::string alike = count == 1 ? "1 row is alike." : fmt::format("{} rows are alike.", count);
    if (comparison_.unfinished_rows == 0) return alike;
    return fmt::format("{} The review was stopped before it had compared {} more.", alike, comparison_.unfinished_rows);
  }

  // The goals of the new design, and then those that it has removed.
  std::vector<ComparedGoal> goals() const {
    std::vector<ComparedGoal> goals;
    const std::vector<GoalSummary> summaries = goal_summaries(after_);
    for (std::size_t i = 0; i < summaries.size(); ++i)
      if (summaries[i].verdict != RowVerdict::not_applicable) goals.push_back({summaries[i], history_of_goal(i)});
    for (const ReviewGoal& goal : before_.design.goals)
      if (!std::ranges::contains(after_.design.goals, goal.name, &ReviewGoal::name))
        goals.push_back({{RowVerdict::not_tested, goal.label, ""}, "the new file has removed this goal"});
    return goals;
  }

 private:
  const ReviewFault& fault_of(const ComparedRow& row) const {
    return row.after ? after_.design.faults[*row.after] : before_.design.faults[row.before.value()];
  }

  std::string history_of_goal(std::size_t index) const {
    const ReviewGoal& goal = after_.design.goals[index];
    const auto old = std::ranges::find(before_.design.goals, goal.name, &ReviewGoal::name);
    if (old == before_.design.goals.end()) return "the goal is new";
    if (old->conditions_text() != goal.conditions_text()) return "the goal has changed";
    if (comparison_.unfinished_rows > 0) return "";
    std::size_t as_before = 0, new_failures = 0, repaired = 0, not_tested = 0;
    for (const ComparedRow& row : comparison_.rows) {
      const bool failed = row.before && fails_goal_named(before_, *row.before, goal.name);
      const RowVerdict verdict = row.after ? after_.rows[*row.after].verdict() : RowVerdict::not_applicable;
      if (row.after && fails_goal_named(after_, *row.after, goal.name))
        ++(failed ? as_before : new_failures);
      else if (failed)
        ++(verdict == RowVerdict::passed || verdict == RowVerdict::failed ? repaired : not_tested);
    }
    if (new_failures > 0) return as_before == 0 ? "new" : "new in " + counted_faults(new_failures);
    if (as_before > 0) return "also before";
    if (not_tested > 0) return "it failed before, in a fault that is no longer tested";
    return repaired > 0 ? "it failed before" : "";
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
      case RowDifference::Subject::alert:
        return alert_cell(review, *index).text();
      case RowDifference::Subject::test:
        break;
    }
    const DesignCell cell = design_cell(review, *index);
    if (row.verdict() == RowVerdict::passed) return "passes (" + cell.text + ")";
    if (row.verdict() != RowVerdict::failed) return cell.text;
    return "fails (" + (cell.text == kFailsAGoal ? cell.note : cell.text) + ")";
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

std::string shown_label(const std::string& label) {
  constexpr std::size_t kMaxComparedLabel = 48;
  return cut_short(printable_line(label), kMaxComparedLabel);
}

std::string changed_rows_text(const ComparisonWords& words, const TextOptions& options) {
  constexpr Colour kColours[] = {Colour::red, Colour::green, Colour::yellow};
  constexpr std::size_t kWordWidth = 8;
  const std::vector<ChangedRowLine> lines = words.row_lines();
  std::size_t widest = 0;
  for (const ChangedRowLine& line : lines) widest = std::max(widest, width(shown_label(line.fault->label)));
  std::string text;
  for (const ChangedRowLine& line : lines) {
    const std::string word = Style{options.coloured}(kColours[std::to_underlying(line.direction)],
                                                     pad_right(std::string{line.word()}, kWordWidth));
    text += hanging_text("  " + word + pad_right(shown_label(line.fault->label), widest + 2),
                         2 + kWordWidth + widest + 2, line.text, options.columns);
  }
  return text + "  " + words.alike_rows() + "\n";
}

std::string compared_goals_text(const ComparisonWords& words, const TextOptions& options) {
  const std::vector<ComparedGoal> goals = words.goals();
  std::size_t widest = 0;
  for (const ComparedGoal& goal : goals) widest = std::max(widest, width(shown_label(goal.now.label)));
  std::string text;
  for (const ComparedGoal& goal : goals) {
    const GridCell mark = verdict_mark(goal.now.verdict);
    const std::string start = Style{options.coloured}(mark.colour, mark.text) + "  ",
                      label = shown_label(goal.now.label);
    text += goal.remark().empty() ? start + label + "\n"
                                  : hanging_text(start + pad_right(label, widest + 2), width(mark.text) + widest + 4,
                                                 goal.remark(), options.columns);
  }
  return text;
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
  return text + "\n" + compared_goals_text(words, options) + review_limits_text(both, options);
}

std::string design_comparison_markdown(const Review& both, const std::string& command, const std::string& picture) {
  const ComparisonWords words{both};
  std::string text = fmt::format("## {}: {}\n\nChanged settings:\n\n{}", escaped_for_markdown(review_title(both)),
                                 markdown_verdict(both.verdict()), markdown_list(words.setting_lines()));
  std::vector<std::vector<std::string>> rows{{"Change", "Fault", "Before -> after"}};
  for (const ChangedRowLine& line : words.row_lines()) {
    const bool is_worse = line.direction == RowDifference::Direction::worse;
    rows.push_back({is_worse ? "**worse**" : std::string{line.word()}, escaped_for_markdown(line.fault->label),
                    escaped_for_markdown(line.text)});
  }
  if (rows.size() > 1) text += markdown_grid(rows, SIZE_MAX);
  text += words.alike_rows() + "\n\n";
  for (const ComparedGoal& goal : words.goals())
    text += fmt::format("- {}: {}\n", markdown_verdict(goal.now.verdict),
                        escaped_for_markdown(goal.now.label + (goal.remark().empty() ? "" : ": " + goal.remark())));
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
