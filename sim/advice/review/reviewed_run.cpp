#include "sim/advice/review/reviewed_run.hpp"

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {

std::size_t ReviewedRun::first_failed_goal() const {
  std::size_t first = SIZE_MAX;
  for (const FailedCondition& failure : outcome.failures) first = std::min(first, failure.goal);
  return first;
}

bool ReviewedRun::fails(std::size_t goal) const {
  return std::ranges::any_of(outcome.failures, [&](const FailedCondition& failure) { return failure.goal == goal; });
}

void ReviewedRun::note_untested(const std::string& reason) {
  if (plan.untested.empty()) plan.untested = reason;
}

void ReviewedRun::note_assumption(const std::string& sentence) {
  plan.assumption += (plan.assumption.empty() ? "" : " ") + sentence;
}

bool is_worse_run(const ReviewedRun& run, const ReviewedRun& other) {
  const auto rank = [](const ReviewedRun& ranked) {
    const ReviewedHarm* harm = worst_harm(ranked.harms);
    const bool is_serious = harm != nullptr && harm->kind != HarmKind::repeated_work;
    const FigureValue* recovery = highest_value(ranked.outcome.figures, Figure::recovery);
    return std::tuple{ranked.first_failed_goal(), is_serious ? harm->kind : HarmKind::repeated_work,
                      is_serious ? -harm->value.amount : 0, recovery == nullptr ? 0 : -recovery->amount};
  };
  if (rank(run) != rank(other)) return rank(run) < rank(other);
  return compare_figures(other.outcome.figures, run.outcome.figures).trend == Trend::worse;
}

}  // namespace kafkasim::sim
