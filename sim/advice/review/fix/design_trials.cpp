#include "sim/advice/review/fix/design_trials.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/review/scale/scale_choice.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

// This bound of one value keeps the sum from overflowing, because "not recovered" is a very large time.
constexpr std::int64_t kLargestShortfallValue = Duration{1h}.count();

void count_failed_conditions(const ReviewedRun& run, std::size_t goal_index, Shortfall& shortfall) {
  for (const FailedCondition& failure : run.outcome.failures) {
    if (failure.goal != goal_index) continue;
    ++shortfall.violations;
    shortfall.amount += std::clamp<std::int64_t>(failure.bounded_value, 0, kLargestShortfallValue);
  }
}

void count_harms_against_goal(const ReviewedRun& run, const ReviewGoal& goal, Shortfall& shortfall) {
  for (const ReviewedHarm& harm : run.harms) {
    if (goal.harm() != harm.kind) continue;
    ++shortfall.violations;
    shortfall.amount += harm.value.amount;
  }
}

// If `shortfall` already has a violation, each client that recovers late is another one. A change that helps only one
// client then counts as progress.
void count_recovery_times(const ReviewedRun& run, Shortfall& shortfall) {
  const bool goal_fails = shortfall.violations > 0;
  for (const FigureValue& value : run.outcome.figures) {
    if (value.figure != Figure::recovery) continue;
    if (goal_fails && Duration{value.amount} > kRecoveryGoal) ++shortfall.violations;
    shortfall.amount += std::min(value.amount, kLargestShortfallValue);
  }
}

Shortfall shortfall_of(const ReviewedRun& run, const Design& design, std::size_t goal_index) {
  const ReviewGoal& goal = design.goals[goal_index];
  Shortfall shortfall;
  count_failed_conditions(run, goal_index, shortfall);
  if (goal.is_default_about_records()) count_harms_against_goal(run, goal, shortfall);
  if (goal.is_about_recovery()) count_recovery_times(run, shortfall);
  return shortfall;
}

}  // namespace

FixRunner simulating_runner(const JudgeHost& host) {
  return {
      .run = [&host](const std::vector<WantedRun>& wanted) { run_wanted(wanted, host); },
      .candidates = [&host](const WantedRun& failed, std::size_t goal) { return fix_candidates(failed, goal, host); }};
}

ChangeList all_but(ChangeList changes, const Change& removed) {
  std::erase(changes, removed);
  return changes;
}

Review* DesignTrials::review_of(const ChangeList& changes) {
  if (changes.empty()) return &original_;
  const auto [known, is_new] = reviews_.try_emplace(changes);
  std::optional<Review>& review = known->second;
  if (is_new) {
    if (auto loaded = prepare_changed_review(original_, design().scenario->variant, overrides_with(changes))) {
      review = *std::move(loaded);
      DesignReview& changed = review->designs.front();
      changed.scale = scale_of_changed_design(changed.design, original().scale.usual);
    }
  }
  if (!review) return nullptr;
  INVARIANT(review->designs.front().rows.size() == design().faults.size(), "a change keeps the faults");
  review->is_trial = true;
  return &*review;
}

bool DesignTrials::replaces(const Change& change, const Change& earlier) const {
  return !change.value().is_map() && full_path(design().tree, earlier.path().text()) == change.path().text();
}

Overrides DesignTrials::overrides_with(const ChangeList& changes) const {
  Overrides overrides = original_.source.overrides;
  for (const Change& change : changes)
    std::erase_if(overrides.changes, [&](const Change& earlier) { return replaces(change, earlier); });
  for (const Change& change : changes) overrides.add(with_shortest_key(design().tree, change));
  return overrides;
}

void DesignTrials::run(const std::vector<ChangeList>& designs, const std::vector<RunId>& ids) {
  std::vector<WantedRun> wanted;
  for (const ChangeList& changes : designs)
    if (Review* review = review_of(changes))
      for (const RunId id : ids) wanted.push_back({.review = review, .id = id});
  runner_.run(wanted);
}

std::size_t DesignTrials::run_count() const {
  std::size_t runs = 0;
  for (const auto& [changes, review] : reviews_) runs += review ? review->designs.front().runs.size() : 0;
  return runs;
}

const ReviewedRun& DesignTrials::result(const ChangeList& changes, RunId id) {
  return review_of(changes)->designs.front().runs.at(id);
}

Shortfall DesignTrials::shortfall(const ChangeList& changes, RunId id, std::size_t goal) {
  const ReviewedRun& run = result(changes, id);
  const ReviewRow& original_row = original().rows[id.fault];
  const bool original_tests_fault = original_row.not_applicable.empty() && original_row.untested().empty();
  const bool run_tests_fault = run.plan.not_applicable.empty() && run.plan.untested.empty();
  const bool avoids_test = original_tests_fault && !run_tests_fault;
  if (avoids_test && run.outcome.failures.empty()) return {.violations = 1, .amount = INT64_MAX};
  return shortfall_of(run, design(), goal);
}

FixCandidates DesignTrials::candidates(const ChangeList& changes, RunId id, std::size_t goal) {
  return runner_.candidates({.review = review_of(changes), .id = id}, goal);
}

}  // namespace kafkasim::sim
