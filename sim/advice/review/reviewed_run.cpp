#include "sim/advice/review/reviewed_run.hpp"

#include <algorithm>
#include <compare>
#include <cstdint>

#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// The members are compared in this order, and the lower rank is the worse run. The amounts are therefore negated.
struct ReviewedRunRank {
  std::size_t first_failed_goal = 0;
  // HarmKind lists the most serious kind first. Its last kind, repeated work, ranks like no harm.
  HarmKind harm_kind = HarmKind::repeated_work;
  std::int64_t negated_harm_amount = 0;
  std::int64_t negated_recovery_time = 0;

  friend auto operator<=>(const ReviewedRunRank&, const ReviewedRunRank&) = default;
};

ReviewedRunRank rank_of_reviewed_run(const ReviewedRun& run) {
  ReviewedRunRank rank{.first_failed_goal = run.first_failed_goal()};
  if (const ReviewedHarm* harm = worst_harm(run.harms); harm != nullptr && harm->kind != HarmKind::repeated_work) {
    rank.harm_kind = harm->kind;
    rank.negated_harm_amount = -harm->value.amount;
  }
  if (const FigureValue* recovery = highest_value(run.outcome.figures, Figure::recovery))
    rank.negated_recovery_time = -recovery->amount;
  return rank;
}

}  // namespace

std::size_t ReviewedRun::first_failed_goal() const {
  std::size_t first = SIZE_MAX;
  for (const FailedCondition& failure : outcome.failures) first = std::min(first, failure.goal);
  return first;
}

bool ReviewedRun::fails(std::size_t goal) const {
  return std::ranges::any_of(outcome.failures, [&](const FailedCondition& failure) { return failure.goal == goal; });
}

const RaisedAlert* ReviewedRun::first_alert() const {
  const auto fired =
      std::ranges::find_if(outcome.alerts, [](const RaisedAlert& alert) { return alert.delay.has_value(); });
  return fired == outcome.alerts.end() ? nullptr : &*fired;
}

bool ReviewedRun::lacks_alert() const {
  constexpr Duration kWaitThatNeedsAlert = 30s;
  const FigureValue* recovery = highest_value(outcome.figures, Figure::step_recovery);
  const bool waits_long = recovery != nullptr && Duration{recovery->amount} > kWaitThatNeedsAlert;
  const bool has_harm =
      std::ranges::any_of(harms, [](const ReviewedHarm& harm) { return !harm.is_deduplicated() && !harm.is_accepted; });
  return first_alert() == nullptr && (has_harm || fails_any_goal() || waits_long);
}

void ReviewedRun::note_untested(const std::string& reason) {
  if (plan.untested.empty()) plan.untested = reason;
}

void ReviewedRun::note_assumption(const std::string& sentence) {
  plan.assumption += (plan.assumption.empty() ? "" : " ") + sentence;
}

bool is_worse_run(const ReviewedRun& run, const ReviewedRun& other) {
  const ReviewedRunRank rank = rank_of_reviewed_run(run);
  const ReviewedRunRank other_rank = rank_of_reviewed_run(other);
  if (rank != other_rank) return rank < other_rank;
  return compare_figures(/*before=*/other.outcome.figures, /*after=*/run.outcome.figures).trend == Trend::worse;
}

}  // namespace kafkasim::sim
