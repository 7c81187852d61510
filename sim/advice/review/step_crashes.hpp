// The harm of a member's crash depends on the step of its work at which it comes, such as between processing a record
// and committing its offset. One run hits only one step, so a review also tries the others.
#pragma once

#include "sim/advice/review/plan_runner.hpp"
#include "sim/advice/review/target_choice.hpp"

namespace kafkasim::sim {

/// `run` is the run with the crashes of `chosen`. For each target, short simulations find the steps at which its crash
/// harms records. A step with a harm that `run` does not show gets a whole run. `run` becomes the worst of these runs,
/// with the harms and the failed goals of all of them.
void crash_at_harmful_steps(const PlanRunner& runner, const Baseline& baseline, const FaultTargets& chosen,
                            ReviewedRun& run);

}  // namespace kafkasim::sim
