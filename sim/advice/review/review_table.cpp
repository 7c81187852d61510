#include "sim/advice/review/review_table.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

// The run's worst value of the figure that the goal is about, such as its lost records. It is 0 without such a value.
std::int64_t judged_amount(const ReviewGoal& goal, const ReviewedRun& run) {
  const FigureValue* value = judged_figure(goal, run.outcome.figures, run.harms);
  return value == nullptr ? 0 : value->amount;
}

// The runs of the row, beginning with the one that has the highest value of the goal's figure.
std::vector<const ReviewedRun*> runs_by_judged_amount(const ReviewGoal& goal, const ReviewRow& row) {
  std::vector<const ReviewedRun*> sorted;
  sorted.reserve(row.runs.size());
  for (const ReviewedRun& run : row.runs) sorted.push_back(&run);
  stable_order(sorted, [&](const ReviewedRun* a, const ReviewedRun* b) {
    return judged_amount(goal, *a) > judged_amount(goal, *b);
  });
  return sorted;
}

// The topics that the fault should affect, and that it has affected in none of the runs.
std::set<std::string> unaffected_topics(const std::vector<ReviewedRun>& runs) {
  std::set<std::string> topics;
  for (const ReviewedRun& run : runs) topics.insert_range(run.plan.topics_to_affect);
  for (const ReviewedRun& run : runs)
    for (const std::string& topic : run.plan.affected_topics) topics.erase(topic);
  return topics;
}

// A row that is not applicable, or that lacks the run of a seed, has no runs.
ReviewRow row_from_runs(const std::map<RunId, ReviewedRun>& runs, std::size_t fault, SeedRange seeds) {
  const auto [first_seed, last_seed] = seeds;
  const auto begin = runs.lower_bound({.fault = fault, .seed = first_seed});
  const auto end = runs.upper_bound({.fault = fault, .seed = last_seed});
  ReviewRow row;
  for (const auto& [id, run] : std::ranges::subrange(begin, end)) {
    if (!run.plan.not_applicable.empty()) return {.not_applicable = run.plan.not_applicable};
    row.runs.push_back(run);
  }
  // The number of seeds is `last_seed - first_seed + 1`.
  const bool has_all_seeds = row.runs.size() > last_seed - first_seed;
  if (!has_all_seeds) row.runs.clear();
  return row;
}

RowVerdict combined_verdict(const std::vector<RowVerdict>& verdicts) {
  for (const RowVerdict verdict : {RowVerdict::failed, RowVerdict::pending, RowVerdict::not_tested})
    if (std::ranges::contains(verdicts, verdict)) return verdict;
  return RowVerdict::passed;
}

}  // namespace

RowVerdict ReviewRow::verdict() const {
  if (!not_applicable.empty()) return RowVerdict::not_applicable;
  const auto is_unfinished = [](const ReviewedRun& run) { return !run.outcome.is_finished; };
  if (runs.empty() || std::ranges::any_of(runs, is_unfinished)) return RowVerdict::pending;
  if (std::ranges::any_of(runs, &ReviewedRun::fails_any_goal)) return RowVerdict::failed;
  return untested().empty() ? RowVerdict::passed : RowVerdict::not_tested;
}

std::string ReviewRow::untested() const {
  for (const ReviewedRun& run : runs)
    if (!run.plan.untested.empty()) return run.plan.untested;
  const std::set<std::string> topics = unaffected_topics(runs);
  if (topics.empty()) return "";
  // Each seed has another target, so the advice is one more seed for each of these topics.
  const std::uint64_t last_seed = runs.back().outcome.seed;
  const std::size_t advised_seeds = std::max<std::size_t>(last_seed, runs.size() + topics.size());
  return fmt::format("no fault has affected {}; try --seeds {}", topics_phrase({std::from_range, topics}),
                     advised_seeds);
}

// Only a run with the same result as the row counts. The assumption of a passed run says nothing about a failed row.
std::string ReviewRow::assumption() const {
  const bool row_fails = verdict() == RowVerdict::failed;
  for (const ReviewedRun& run : runs)
    if (!run.plan.assumption.empty() && run.fails_any_goal() == row_fails) return run.plan.assumption;
  return "";
}

const ReviewedRun* ReviewRow::worst_run() const {
  const ReviewedRun* worst = nullptr;
  for (const ReviewedRun& run : runs)
    if (run.was_run && (worst == nullptr || is_worse_run(run, *worst))) worst = &run;
  return worst;
}

void DesignReview::fill_rows(SeedRange seeds) {
  for (std::size_t fault = 0; fault < rows.size(); ++fault) rows[fault] = row_from_runs(runs, fault, seeds);
}

GoalRow DesignReview::goal_row(std::size_t goal) const {
  const ReviewGoal& judged = design.goals[goal];
  GoalRow result{.label = judged.label, .cells = std::vector<GoalCell>(rows.size())};
  for (std::size_t fault = 0; fault < rows.size(); ++fault) {
    const ReviewRow& row = rows[fault];
    const RowVerdict row_verdict = row.verdict();
    if (row_verdict == RowVerdict::pending || row_verdict == RowVerdict::not_applicable) continue;
    GoalCell& cell = result.cells[fault];
    // A cell shows the value of the first failed run that is added, so the worst run comes first.
    for (const ReviewedRun* run : runs_by_judged_amount(judged, row)) cell.add(run->outcome, goal);
    const bool is_fully_tested = judged.applies_to(design.faults[fault]) && row.untested().empty();
    cell.is_checked = is_fully_tested || cell.failed_seeds > 0;
  }
  return result;
}

bool DesignReview::is_unchecked(std::size_t goal) const {
  const ReviewGoal& judged = design.goals[goal];
  if (judged.kind == ReviewGoal::Kind::own_expectations) return false;
  // The row without a fault does not answer a question about one fault.
  const bool has_chosen_fault =
      design.faults.back().name == design.only_fault && rows.back().verdict() != RowVerdict::not_applicable;
  if (!design.only_fault.empty() && !has_chosen_fault) return true;
  for (std::size_t fault = 0; fault < rows.size(); ++fault)
    if (judged.applies_to(design.faults[fault]) && rows[fault].verdict() != RowVerdict::not_applicable) return false;
  return true;
}

RowVerdict DesignReview::verdict() const {
  std::vector<RowVerdict> verdicts;
  verdicts.reserve(rows.size());
  for (const ReviewRow& row : rows) verdicts.push_back(row.verdict());
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal)
    if (is_unchecked(goal)) verdicts.push_back(RowVerdict::not_tested);
  return combined_verdict(verdicts);
}

RowVerdict Review::verdict() const {
  if (deciding_design) return designs[*deciding_design].verdict();
  std::vector<RowVerdict> verdicts;
  verdicts.reserve(designs.size());
  for (const DesignReview& reviewed : designs) verdicts.push_back(reviewed.verdict());
  return combined_verdict(verdicts);
}

}  // namespace kafkasim::sim
