#include "sim/advice/review/review_table.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

std::int64_t judged_amount(const ReviewGoal& goal, const ReviewedRun& run) {
  const FigureValue* value = judged_figure(goal, run.outcome.figures, run.harms);
  return value == nullptr ? 0 : value->amount;
}

RowVerdict combined_verdict(const std::vector<RowVerdict>& verdicts) {
  for (const RowVerdict verdict : {RowVerdict::failed, RowVerdict::pending, RowVerdict::not_tested})
    if (std::ranges::contains(verdicts, verdict)) return verdict;
  return RowVerdict::passed;
}

}  // namespace

RowVerdict ReviewRow::verdict() const {
  if (!not_applicable.empty()) return RowVerdict::not_applicable;
  RowVerdict verdict = runs.empty() ? RowVerdict::pending : RowVerdict::passed;
  for (const ReviewedRun& run : runs) {
    if (!run.outcome.is_finished) return RowVerdict::pending;
    if (!run.outcome.failures.empty()) verdict = RowVerdict::failed;
  }
  return verdict == RowVerdict::passed && !untested().empty() ? RowVerdict::not_tested : verdict;
}

std::string ReviewRow::untested() const {
  std::set<std::string> spared;
  for (const ReviewedRun& run : runs) {
    if (!run.plan.untested.empty()) return run.plan.untested;
    spared.insert_range(run.plan.topics);
  }
  for (const ReviewedRun& run : runs)
    for (const std::string& topic : run.plan.affected_topics) spared.erase(topic);
  if (spared.empty()) return "";
  return fmt::format("no fault has affected {}; try --seeds {}", topics_phrase({std::from_range, spared}),
                     std::max<std::size_t>(runs.back().outcome.seed, runs.size() + spared.size()));
}

// An assumption of a run that passes says nothing about a row that fails.
std::string ReviewRow::assumption() const {
  const bool fails = verdict() == RowVerdict::failed;
  for (const ReviewedRun& run : runs)
    if (!run.plan.assumption.empty() && fails == !run.outcome.failures.empty()) return run.plan.assumption;
  return "";
}

const ReviewedRun* ReviewRow::worst_run() const {
  const ReviewedRun* worst = nullptr;
  for (const ReviewedRun& run : runs)
    if (run.was_run && (worst == nullptr || is_worse_run(run, *worst))) worst = &run;
  return worst;
}

void DesignReview::fill_rows(SeedRange seeds) {
  for (std::size_t fault = 0; fault < rows.size(); ++fault) {
    ReviewRow& row = rows[fault] = {};
    for (auto run = runs.lower_bound({fault, seeds.first}); run != runs.upper_bound({fault, seeds.second}); ++run) {
      row.runs.push_back(run->second);
      if (row.not_applicable.empty()) row.not_applicable = run->second.plan.not_applicable;
    }
    if (!row.not_applicable.empty() || row.runs.size() <= seeds.second - seeds.first) row.runs.clear();
  }
}

GoalRow DesignReview::goal_row(std::size_t goal) const {
  GoalRow row{design.goals[goal].label, std::vector<GoalCell>(rows.size())};
  for (std::size_t fault = 0; fault < rows.size(); ++fault) {
    if (rows[fault].verdict() < RowVerdict::passed) continue;
    GoalCell& cell = row.cells[fault];
    cell.is_checked = design.goals[goal].applies_to(design.faults[fault]) && rows[fault].untested().empty();
    // The cell has the value of the first failed run that it gets.
    std::vector<const ReviewedRun*> sorted;
    for (const ReviewedRun& run : rows[fault].runs) sorted.push_back(&run);
    stable_order(sorted, [&](const ReviewedRun* a, const ReviewedRun* b) {
      return judged_amount(design.goals[goal], *a) > judged_amount(design.goals[goal], *b);
    });
    for (const ReviewedRun* run : sorted) cell.add(run->outcome, goal);
    cell.is_checked = cell.is_checked || cell.failed_seeds > 0;
  }
  return row;
}

bool DesignReview::is_unchecked(std::size_t goal) const {
  for (std::size_t fault = 0; fault < rows.size(); ++fault)
    if (design.goals[goal].applies_to(design.faults[fault]) && rows[fault].verdict() != RowVerdict::not_applicable)
      return false;
  return design.goals[goal].kind != ReviewGoal::Kind::own_expectations;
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
  std::vector<RowVerdict> verdicts;
  verdicts.reserve(designs.size());
  for (const DesignReview& reviewed : designs) verdicts.push_back(reviewed.verdict());
  return combined_verdict(verdicts);
}

}  // namespace kafkasim::sim
