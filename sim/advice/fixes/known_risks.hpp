// What is known about a change in general, and what one run cannot show.
#pragma once

#include "sim/advice/fixes/proposal.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Adds the risks, the weakened guarantee, the priority, the growth and the direction that belong to the proposal's
/// keys. A risk that it has already replaces that of its first change.
void add_known_risks(Proposal& proposal, const Scenario& scenario);

}  // namespace kafkasim::sim
