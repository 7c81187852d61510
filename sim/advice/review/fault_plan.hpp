// Writes one run of a review as changes of the scenario.
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "sim/advice/review/target_choice.hpp"
#include "sim/experiments/crash_points/harmful_steps.hpp"

namespace kafkasim::sim {

/// The run without a fault, with traffic until `end`.
FaultPlan plan_baseline(const Design& design, Instant end);

/// An own fault at the earliest time, whether it meets a record or not. It serves only to find errors.
FaultPlan plan_draft(const Design& design, const ReviewFault& fault);

/// A standard or an own fault. The plan has no changes without a target.
FaultPlan plan_fault(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                     const FaultTargets& chosen);

/// The scenario's own run. With `extends`, its traffic lasts until the clients have recovered, and its expectations
/// are left out, because they may count the records.
FaultPlan plan_own_timeline(const Design& design, const ReviewFault& fault, const Baseline& baseline, bool extends);

/// The scenario's own start, without its timeline.
FaultPlan plan_own_start(const Design& design);

/// The scenario in which harmful_steps() tries the crashes of this target.
FaultPlan plan_step_search(const Design& design, const ReviewFault& fault, const FaultTarget& target,
                           const std::optional<HeldRecord>& held);

/// Like plan_fault(), but the target with this index crashes at the step. The others follow, so they cannot move it.
FaultPlan plan_step(const Design& design, const ReviewFault& fault, const Baseline& baseline, FaultTargets chosen,
                    std::size_t index, const HarmfulStep& step);

}  // namespace kafkasim::sim
