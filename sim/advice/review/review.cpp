#include "sim/advice/review/review.hpp"

#include <utility>

#include "sim/advice/review/fix/fix_search.hpp"
#include "sim/advice/review/scale/scale_choice.hpp"

namespace kafkasim::sim {
namespace {

// The search has run the changed design on a model that follows from that of the original design. The final review is a
// normal one, so the changed design gets its own control, and the rows whose scale then differs run again.
void review_with_own_control(ReviewFix& fix, const ReviewChoice& choice, const JudgeHost& host) {
  DesignReview& changed = fix.changed.designs.front();
  const DesignScale scale = choose_scale(fix.changed.source, changed.design, choice.scale, host);
  std::erase_if(changed.runs, [&](const auto& entry) {
    const RunId id = entry.first;
    return !id.has_fault() || scale.of_row(id.fault) != changed.scale.of_row(id.fault);
  });
  changed.scale = scale;
  run_rows(fix.changed, fix.seeds, "", host);
}

}  // namespace

ReviewOutcome run_review(Review pending, const ReviewChoice& choice, const JudgeHost& host,
                         const ReviewListener& listener) {
  ReviewOutcome outcome{std::move(pending)};
  Review& review = outcome.review;
  const std::string only_fault = choice.fault.empty() ? "" : known_fault_name(review, choice.fault);
  check_own_faults(review);
  try {
    for (DesignReview& reviewed : review.designs)
      if (reviewed.baselines.empty()) reviewed.scale = choose_scale(review.source, reviewed.design, choice.scale, host);
    if (listener.scales_are_known) listener.scales_are_known(review);
    run_rows(review, choice.seeds, only_fault, host);
    if (listener.rows_are_known) listener.rows_are_known(review);
    if (choice.searches_fix) {
      const SeedRange seeds = choice.seeds.value_or(SeedRange{1, review.designs.front().design.default_seed_count});
      ReviewFix fix = find_fix(review, seeds, simulating_runner(host));
      if (!fix.changes.empty() && !review.designs.front().scale.usual.is_full_size())
        review_with_own_control(fix, choice, host);
      outcome.fix = std::move(fix);
    }
  } catch (const RunStopped& stopped) {
    outcome.stop = stopped;
  }
  return outcome;
}

}  // namespace kafkasim::sim
