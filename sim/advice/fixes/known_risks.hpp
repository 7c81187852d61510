// The disadvantages that a change has in general, which one run cannot show. A risk is a side effect, such as more
// rebalances. A weakened guarantee is a promise that no longer holds, such as the order of records.
#pragma once

#include "sim/advice/fixes/proposal.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Adds the risks, the weakened guarantee, the priority, the growth and the direction that belong to the proposal's
/// keys. If the proposal has a risk already, the tables are not consulted for Proposal::change, but only for the
/// prerequisite.
void add_known_risks(Proposal& proposal, const Scenario& scenario);

}  // namespace kafkasim::sim
