// Decides which goals a run fails. The simulation has already checked the conditions that the user has written, as
// lines of `expect`. The default goals (`missing`, `duplicates`, `order` and `recovery`) are judged afterwards from the
// figures of the run, which are its measured amounts, such as the lost records of a producer.
#pragma once

#include <span>

#include "sim/advice/review/design/review_goals.hpp"

namespace kafkasim::sim {

/// Adds the failures of the default goals to the run. If the run has no recovery time, the failures of conditions on
/// that time are removed. Each harm whose goal does not fail is then marked as accepted.
void judge_figures(std::span<const ReviewGoal> goals, const ReviewFault& fault, std::span<ReviewedHarm> harms,
                   FaultRun& run);

}  // namespace kafkasim::sim
