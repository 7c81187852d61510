// Moves the faults of a scenario to other targets of the same kind. A shift is the number of places by which each
// target moves. With three brokers, a shift of 1 turns "broker 1" into "broker 2", and "broker 3" into "broker 1".
#pragma once

#include <cstddef>

#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The number of shifts that bring the faults to other targets, such as 2 for a crash of one of three brokers. It is 0
/// if no fault has an alternative target. It is also 0 if the judged `expectation` names a target, because the
/// expectation then makes no claim about the other targets. `expectation` may be null.
std::size_t count_target_shifts(const Scenario& scenario, const Line* expectation);

/// Applies the shift to the YAML tree of the timeline. All entries move alike, so entries that share a target still
/// share one afterwards.
void shift_targets(Node& timeline, const Scenario& scenario, std::size_t shift);

}  // namespace kafkasim::sim
