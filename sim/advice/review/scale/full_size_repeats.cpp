#include "sim/advice/review/scale/full_size_repeats.hpp"

#include <algorithm>
#include <set>

namespace kafkasim::sim {
namespace {

void add_clear_failures(const ReviewedRun& run, std::set<std::size_t>& goals) {
  for (const FailedCondition& failure : run.outcome.failures)
    if (!std::ranges::contains(run.doubts, failure.goal, &ModelDoubt::goal)) goals.insert(failure.goal);
}

}  // namespace

bool needs_full_size(const DesignReview& review, RunId id) {
  const ReviewedRun& run = review.runs.at(id);
  if (run.scale.is_full_size() || !run.was_run) return false;
  // The model may lack the records that the test needs.
  const bool is_untested = !run.plan.untested.empty() && !run.fails_any_goal();
  if (!is_untested && run.doubts.empty()) return false;

  std::set<std::size_t> failed_in_row, failed_anywhere;
  for (const auto& [other_id, other] : review.runs) {
    add_clear_failures(other, failed_anywhere);
    if (other_id.fault == id.fault) add_clear_failures(other, failed_in_row);
  }
  if (failed_in_row.empty()) return true;
  return std::ranges::any_of(run.doubts, [&](const ModelDoubt& doubt) {
    return !(doubt.kind == ModelDoubt::Kind::near_bound ? failed_in_row : failed_anywhere).contains(doubt.goal);
  });
}

}  // namespace kafkasim::sim
