// The disadvantages that a change has in general, which one run cannot show. A risk is a side effect, such as more
// rebalances. A weakened guarantee is a promise that no longer holds, such as the order of records.
#pragma once

#include "sim/advice/fixes/proposal.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Adds the known disadvantages of the proposal's change: a weakened guarantee, or a risk with its ChangePriority. If
/// the proposal has a risk already, that risk stands for the change. The risk of a prerequisite is added in both cases.
void add_known_risks(Proposal& proposal, const Scenario& scenario);

}  // namespace kafkasim::sim
