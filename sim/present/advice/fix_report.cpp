#include "sim/present/advice/fix_report.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/advice/review/design/record_harms.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/advice/review_cells.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// Its amount is 0 if no run has the figure.
FigureValue highest_in_runs(const std::vector<ReviewedRun>& runs, Figure figure) {
  FigureValue highest{.figure = figure};
  for (const ReviewedRun& run : runs)
    if (const FigureValue* value = highest_value(run.outcome.figures, figure);
        value != nullptr && value->amount > highest.amount)
      highest = *value;
  return highest;
}

// Such as "recovery time 71 s -> 21 s".
std::string figure_step(const FigureValue& from, const FigureValue& to) {
  return std::string{row_of(from.figure).label} + " " + reviewed_amount_text(from) + " -> " + reviewed_amount_text(to);
}

// The harms and the waits of the table that get clearly worse. Without a fault, the latencies are the waits.
std::string costs_in_row(const ReviewFault& fault, const std::vector<ReviewedRun>& before,
                         const std::vector<ReviewedRun>& after) {
  const bool has_fault = fault.kind != ReviewFault::Kind::none;
  std::vector<Figure> figures;
  for (const ReviewedRun& run : after)
    if (const ReviewedHarm* harm = worst_harm(run.harms))
      if (!std::ranges::contains(figures, harm->value.figure)) figures.push_back(harm->value.figure);
  if (has_fault)
    figures.insert(figures.end(), {Figure::outage, Figure::pause, Figure::recovery});
  else
    figures.insert(figures.end(), {Figure::p99_latency, Figure::p99_time_to_processed});
  std::vector<std::string> steps;
  for (const Figure figure : figures) {
    const FigureRow& row = row_of(figure);
    const FigureValue from = highest_in_runs(before, figure), to = highest_in_runs(after, figure);
    const bool is_dash = has_fault && row.is_time() && Duration{to.amount} < 1s;
    if (!is_dash && is_clearly_worse(row.why.value_or(SymptomKind::lost), row.is_time(), from.amount, to.amount))
      steps.push_back(figure_step(from, to));
  }
  return joined(steps, "; ");
}

std::string fix_heading(const Review& after, const FixReport& fix) {
  if (fix.changes.empty())
    return fix.verdict == RowVerdict::failed   ? "No tested change meets a failed goal."
           : fix.verdict != RowVerdict::passed ? "No goal fails, but the review has not tested everything."
                                               : "No goal fails, so the design needs no change.";
  const std::string subject = fix.changes.size() == 1 ? "This change meets " : "These changes meet ";
  const std::string seeds = fmt::format("the seeds {} to {}", fix.seeds.first, fix.seeds.second);
  if (fix.verdict == RowVerdict::failed) return subject + "only a part of the goals, with " + seeds + ":";
  const std::vector<ReviewRow>& rows = after.designs.front().rows;
  const auto faults = std::count_if(rows.begin() + 1, rows.end(),
                                    [](const ReviewRow& row) { return row.verdict() == RowVerdict::passed; });
  return fmt::format("{}all goals in {}{}, with {}:", subject,
                     fix.verdict == RowVerdict::passed && faults > 1 ? "all " : "",
                     counted_faults(static_cast<std::size_t>(faults)), seeds);
}

// Such as "A member crashes for 30 s: recovery 71 s -> 21 s".
std::string effect_of_change(const Design& design, const PreventedFailure& failure) {
  const auto& [id, goal, without, with] = failure;
  const std::size_t fault = id.fault;
  const std::string start = design.faults[fault].label + ": ";
  const ReviewGoal& failed = design.goals[goal];
  if (without.outcome.failures.empty())
    return start + "without it, " + without.plan.untested + without.plan.not_applicable;
  const FigureValue* figure = judged_figure(failed, without.outcome.figures, without.harms);
  if (figure == nullptr || (failed.is_about_recovery() && design.faults[fault].kind == ReviewFault::Kind::none))
    return start + "the goal \"" + failed.label + "\" fails without it";
  if (!failed.is_about_recovery())
    return start + reviewed_amount_text(*figure) + " " + std::string{row_of(figure->figure).word} + " -> 0";
  const Figure time = design.faults[fault].has_steps() ? Figure::step_recovery : Figure::recovery;
  return start + figure_step(highest_in_runs({without}, time), highest_in_runs({with}, time));
}

std::string effect_with_risks(const Design& design, const FoundChange& found, SeedRange seeds) {
  std::string text = std::holds_alternative<NeededByAnotherChange>(found.need) ? "Another change needs it" : "";
  if (const auto* failure = std::get_if<PreventedFailure>(&found.need)) {
    text = effect_of_change(design, *failure);
    if (failure->run.seed > seeds.second) text += fmt::format(" (seed {})", failure->run.seed);
  }
  std::string warnings;
  if (found.proposal.weakens_guarantee())
    warnings += " " + say("why.weaker", {{"guarantee", Message{found.proposal.weakened_guarantee}}});
  for (const std::string_view risk : found.proposal.risks)
    warnings += " " + Message{"fix.risk", {{"risk", Message{risk}}}}.sentence();
  return warnings.empty() ? text : text + "." + warnings;
}

std::string limit_text(const Design& design, const SearchLimit& limit) {
  if (const auto* left_out = std::get_if<ChangeLeftOut>(&limit))
    return left_out->change.text() + " is left out, because the row \"" + design.faults[left_out->fault].label +
           "\" then " +
           (left_out->fails_goal ? "fails the goal \"" + design.goals[left_out->goal].label + "\"." : "is not tested.");
  if (const auto* fewer = std::get_if<FewerFurtherSeeds>(&limit))
    return fmt::format(
        "The design has many batches, so the slow recoveries had {} instead of {} further seeds. Use "
        "--seeds to test more.",
        fewer->seeds, fewer->usual);
  return "The search has reached its limit of runs, so it has not tried all changes.";
}

}  // namespace

std::vector<std::pair<const char*, std::vector<std::string>>> FixReport::sections() const {
  const auto texts = [](const std::vector<Note>& notes) {
    std::vector<std::string> lines;
    lines.reserve(notes.size());
    for (const Note& note : notes) lines.push_back(note.text);
    return lines;
  };
  return {{"Costs", texts(costs)},
          {"Goals that still fail", texts(unmet)},
          {"Not tested with the changes", not_tested},
          {"Limits of the search", remarks}};
}

FixReport describe_fix(const Review& before, const ReviewFix& found) {
  const Review& after = found.changed;
  const DesignReview& original = before.designs.front();
  const DesignReview& changed = after.designs.front();
  const Design& design = changed.design;
  FixReport fix{.seeds = found.seeds, .verdict = after.verdict()};
  for (const FoundChange& change : found.changes)
    fix.changes.push_back({change.change.text(), effect_with_risks(original.design, change, found.seeds)});
  for (const SearchLimit& limit : found.limits) fix.remarks.push_back(limit_text(original.design, limit));
  fix.heading = fix_heading(after, fix);
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal) {
    const GoalRow row = changed.goal_row(goal);
    for (std::size_t fault = 0; fault < row.cells.size(); ++fault)
      if (const GoalCell& cell = row.cells[fault]; cell.failed_seeds > 0)
        fix.unmet.push_back({design.faults[fault].name, design.goals[goal].name,
                             fmt::format("{} (fault {}, seed {}): {}", row.label, design.faults[fault].name, cell.seed,
                                         cell.measured)});
  }
  if (fix.changes.empty()) return fix;
  fix.not_tested = omission_notes(after, RowVerdict::not_tested);
  for (std::size_t fault = 0; fault < design.faults.size(); ++fault) {
    const std::vector<ReviewedRun>& earlier = original.rows[fault].runs;
    std::vector<ReviewedRun> same_seeds = changed.rows[fault].runs;
    same_seeds.resize(std::min(same_seeds.size(), earlier.size()));
    if (const std::string text = costs_in_row(design.faults[fault], earlier, same_seeds); !text.empty())
      fix.costs.push_back({design.faults[fault].name, "", design.faults[fault].label + ": " + text});
  }
  return fix;
}

}  // namespace kafkasim::sim
