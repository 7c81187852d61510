#include "sim/advice/review/review.hpp"

#include <utility>

#include "sim/advice/review/fix/fix_search.hpp"

namespace kafkasim::sim {

ReviewOutcome run_review(Review pending, const ReviewChoice& choice, const JudgeHost& host,
                         const std::function<void(const Review&)>& rows_are_known) {
  ReviewOutcome outcome{std::move(pending)};
  Review& review = outcome.review;
  const std::string only_fault = choice.fault.empty() ? "" : known_fault_name(review, choice.fault);
  check_own_faults(review);
  try {
    run_rows(review, choice.seeds, only_fault, host);
    if (rows_are_known) rows_are_known(review);
    if (choice.searches_fix) {
      const SeedRange seeds = choice.seeds.value_or(SeedRange{1, review.designs.front().design.default_seed_count});
      outcome.fix = find_fix(review, seeds, simulating_runner(host));
    }
  } catch (const RunStopped& stopped) {
    outcome.stop = stopped;
  }
  return outcome;
}

}  // namespace kafkasim::sim
