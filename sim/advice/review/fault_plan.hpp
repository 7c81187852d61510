// Plans the runs of a review. A plan has the changes that turn the user's scenario into one run: its traffic, the
// timeline of the fault, the goals as lines of `expect`, and the limits by which the recovery is judged.
//
// `baseline` is the run without a fault that has the same seed. A standard fault comes from
// scenarios/standard-faults.yml, and an own fault from the scenario's key `review.faults`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "sim/advice/review/target_choice.hpp"
#include "sim/experiments/crash_points/harmful_steps.hpp"

namespace kafkasim::sim {

/// The run without a fault, with traffic until `end`.
FaultPlan plan_baseline(const Design& design, Instant end);

/// A run with this timeline and length, for a control of a scale model. `baseline` gives the limits of the recovery.
FaultPlan plan_control(const Design& design, const Baseline& baseline, Node timeline, Duration duration);

/// An own fault at the earliest time, whether it affects a record or not. The plan is only loaded, to find errors.
FaultPlan plan_draft(const Design& design, const ReviewFault& fault);

/// A standard or an own fault. If `chosen` has no target, the plan has no changes, and only says why it cannot run.
FaultPlan plan_fault(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                     const FaultTargets& chosen);

enum class OwnTimelineMode : std::uint8_t {
  as_written,  // the run keeps the scenario's duration and its expectations
  /// The traffic lasts until the clients have recovered. The expectations are left out, because they may count records.
  extended,
};

/// The run with the scenario's own timeline and traffic.
FaultPlan plan_own_timeline(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                            OwnTimelineMode mode);

/// The scenario as the user wrote it, but without its timeline and its expectations. The run shows what the start of
/// the clients does by itself.
FaultPlan plan_own_start(const Design& design);

/// The scenario in which harmful_steps() crashes the target, a member, at each step of its work, such as between
/// processing a record and committing its offset. `held` is a record that the member processes for longer than usual,
/// so that an automatic commit comes during the processing.
FaultPlan plan_step_search(const Design& design, const ReviewFault& fault, const FaultTarget& target,
                           const std::optional<HeldRecord>& held);

/// Like plan_fault(), but `chosen.targets[index]` crashes at the time of `step`. The other targets crash no earlier, so
/// that their crashes cannot change the time at which that member reaches the step.
FaultPlan plan_step(const Design& design, const ReviewFault& fault, const Baseline& baseline, FaultTargets chosen,
                    std::size_t index, const HarmfulStep& step);

}  // namespace kafkasim::sim
