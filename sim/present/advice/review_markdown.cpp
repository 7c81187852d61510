#include "sim/present/advice/review_markdown.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/advice/alert_cells.hpp"
#include "sim/present/advice/design_text.hpp"
#include "sim/present/advice/markdown_parts.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/present/terminal/table_export.hpp"

namespace kafkasim::sim {
namespace {

// What all designs have in common stands once.
std::string markdown_designs(const Review& review) {
  std::vector<std::vector<std::string>> designs;
  designs.reserve(review.designs.size());
  for (const DesignReview& reviewed : review.designs) designs.push_back(design_lines(reviewed.design));
  std::vector<std::string> common, own;
  for (std::size_t i = 0; i < designs.size(); ++i)
    for (const std::string& line : designs[i]) {
      const bool is_common =
          std::ranges::all_of(designs, [&](const auto& lines) { return std::ranges::contains(lines, line); });
      if (is_common && i == 0) common.push_back(line);
      if (!is_common) own.push_back("In " + design_name(review, review.designs[i]) + ", " + line);
    }
  common.append_range(own);
  const std::vector<std::string> changes = change_texts(review.source.overrides.changes);
  return "## The design\n\n" + markdown_list(common) + "All other settings have Kafka's defaults." +
         (changes.empty() ? "\n\n" : " These are changes to the design's file:\n\n" + markdown_list(changes));
}

std::string markdown_comparison(const Review& review) {
  std::vector<std::vector<std::string>> rows{{"Fault"}, {"**Result**"}};
  for (const DesignReview& reviewed : review.designs) {
    rows[0].push_back(escaped_for_markdown(design_name(review, reviewed)));
    std::vector<std::string> verdicts;
    for (const DesignCell& line : column_verdicts(reviewed)) verdicts.push_back(line.text);
    rows[1].push_back("**" + escaped_for_markdown(joined(verdicts, "; ")) + "**");
  }
  for (const TableFault& line : table_faults(review)) {
    std::vector<std::string>& cells = rows.emplace_back(1, escaped_for_markdown(line.fault->label));
    for (std::size_t design = 0; design < review.designs.size(); ++design) {
      const DesignCell cell = design_cell(review, line, design);
      const std::string emphasis = cell.kind <= DesignCell::Kind::late ? "**" : "";
      cells.push_back(emphasis + escaped_for_markdown(cell.text) + emphasis +
                      escaped_for_markdown(cell.note.empty() ? "" : "; " + cell.note));
    }
  }
  return "## The designs side by side\n\nA cell has the harm to records, or else the recovery time.\n\n" +
         markdown_grid(rows, SIZE_MAX);
}

std::string markdown_faults(const DesignReview& review) {
  std::vector<std::vector<std::string>> rows{
      {"Verdict", "Fault", "Harm to records", "Write outage", "Partition pause", "Lag, peak", "Recovery"}};
  if (review.design.has_alerts()) rows.front().emplace_back("First alert");
  for (std::size_t i = 0; i < review.rows.size(); ++i) {
    const ReviewRow& row = review.rows[i];
    const ReviewFault& fault = review.design.faults[i];
    if (row.verdict() < RowVerdict::passed) continue;
    const bool was_run = row.worst_run() != nullptr;
    std::vector<std::string> cells{markdown_verdict(row.verdict()), escaped_for_markdown(fault.label),
                                   was_run ? escaped_for_markdown(harm_cell(row)) : ""};
    for (const Figure figure : kReviewColumns)
      cells.push_back(was_run ? escaped_for_markdown(figure_cell(fault, row, figure)) : "");
    if (review.design.has_alerts()) cells.push_back(was_run ? escaped_for_markdown(alert_cell(review, i).text()) : "");
    rows.push_back(std::move(cells));
  }
  return markdown_grid(rows, 3);
}

std::string markdown_goals(const DesignReview& review) {
  std::string text;
  const std::vector<GoalSummary> summaries = goal_summaries(review);
  for (std::size_t goal = 0; goal < summaries.size(); ++goal) {
    if (summaries[goal].verdict == RowVerdict::not_applicable &&
        review.design.goals[goal].kind == ReviewGoal::Kind::own_expectations)
      continue;
    const std::string &label = summaries[goal].label, conditions = review.design.goals[goal].conditions_text();
    text += "- " + markdown_verdict(summaries[goal].verdict) + ": " +
            escaped_for_markdown(conditions.empty() || conditions == label ? label : label + ": " + conditions) + "\n";
    const GoalRow row = review.goal_row(goal);
    for (std::size_t fault = 0; fault < row.cells.size(); ++fault)
      if (const GoalCell& cell = row.cells[fault]; cell.failed_seeds > 0)
        text += "  - " +
                escaped_for_markdown(fmt::format("{} (--fault {} --seed {}). {}", review.design.faults[fault].label,
                                                 review.design.faults[fault].name, cell.seed, cell.measured)) +
                "\n";
  }
  return text + "\n";
}

bool has_pending_rows(const Review& review) {
  for (const DesignReview& reviewed : review.designs)
    for (const ReviewRow& row : reviewed.rows)
      if (row.verdict() == RowVerdict::pending) return true;
  return false;
}

std::string markdown_assumptions(const Review& review) {
  const std::vector<std::string> notes = assumption_notes(review);
  return notes.empty() ? "" : "## What was assumed\n\n" + markdown_list(notes);
}

std::string markdown_omissions(const Review& review) {
  std::vector<std::string> notes = omission_notes(review, RowVerdict::not_tested);
  for (const std::vector<std::string>& more :
       {omission_notes(review, RowVerdict::not_applicable), traffic_notes(review)})
    notes.append_range(more);
  if (has_pending_rows(review)) notes.emplace_back("The review was stopped before all rows were finished.");
  notes.emplace_back("Other faults, other lengths and other combinations of faults.");
  notes.emplace_back("Your hardware and your application's code. The figures come from a model of Kafka.");
  return "## What was not tested\n\n" + markdown_list(notes);
}

std::string markdown_fix(const FixReport& fix) {
  std::string text = "## Changes\n\n" + escaped_for_markdown(fix.heading) + "\n\n";
  std::vector<std::vector<std::string>> rows{{"Change", "Effect"}};
  for (const FixReport::ChangeLine& change : fix.changes)
    rows.push_back({escaped_for_markdown(change.set), escaped_for_markdown(change.effect)});
  if (!fix.changes.empty())
    text +=
        markdown_grid(rows, SIZE_MAX) +
        "An effect compares one run with all changes and without that one, so its figures can differ from the table's. "
        "This command shows the result:\n\n    " +
        printable_line(fix.command) + "\n\n";
  for (const auto& [heading, lines] : fix.sections())
    if (!lines.empty()) text += "### " + std::string{heading} + "\n\n" + markdown_list(lines);
  return text;
}

}  // namespace

std::string markdown_appendix(const Review& review, const std::string& command, const std::string& picture) {
  const std::string estimates = estimate_legend(review);
  return escaped_for_markdown("A simulation by " + program_name() + " (" + review_method(review) + ")." +
                              (estimates.empty() ? "" : " " + estimates)) +
         "\n\n" + markdown_picture(picture) + "<details>\n<summary>All rows</summary>\n\n" +
         markdown_comparison(review) + markdown_assumptions(review) + markdown_omissions(review) +
         "This command repeats the review:\n\n    " + printable_line(command) + "\n\n</details>\n";
}

std::string review_markdown(const Review& review, const std::optional<FixReport>& fix, const std::string& command,
                            const std::string& picture) {
  std::string text = "# " + escaped_for_markdown(review_title(review)) + "\n\n";
  text += escaped_for_markdown("A simulation by " + program_name() + " (" + review_method(review) + ").") +
          " In a write outage, a producer gets no acknowledgement. In a partition pause, no member consumes a "
          "partition. Recovery is the time from the start of a fault until the clients have caught up. A rolling "
          "restart is judged per step. A wait below 1 s is a dash. The times of a double fault are in parentheses, and "
          "are not judged. A record that is processed again fails no default goal, so the consumers must tolerate "
          "it. A fault's row has only the harm that the fault adds.\n\n";
  if (const std::string estimates = estimate_legend(review); !estimates.empty())
    text += escaped_for_markdown(estimates) + "\n\n";
  text += markdown_picture(picture);
  text += markdown_designs(review);
  if (review.designs.size() > 1) text += markdown_comparison(review);
  for (const DesignReview& reviewed : review.designs) {
    const std::string name = design_name(review, reviewed);
    text += "## Faults and goals" + escaped_for_markdown(name.empty() ? "" : ": " + name) + "\n\n" +
            markdown_goals(reviewed) + markdown_faults(reviewed);
  }
  text += markdown_list(acceptance_notes(review)) + markdown_assumptions(review);
  if (fix) text += markdown_fix(*fix);
  return text + markdown_omissions(review) + "This command repeats the review:\n\n    " + printable_line(command) +
         "\n";
}

}  // namespace kafkasim::sim
