// Compares the new value of a change with the value that the scenario has.
#pragma once

#include "sim/advice/fixes/proposal.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Only a change from one whole number to another has a direction. A current value of -1 means that there is no limit,
/// so each new number is lower.
Direction direction_of(const Change& change, const Scenario& scenario);

/// Sets the proposal's `direction` and `growth`. The growth is the factor by which a capacity or a timeout rises. If
/// the change and its prerequisite both raise one, the larger factor counts.
void set_direction_and_growth(Proposal& proposal, const Scenario& scenario);

}  // namespace kafkasim::sim
