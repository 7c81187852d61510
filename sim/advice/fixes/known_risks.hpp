// What is known about a change in general, and what one run cannot show.
#pragma once

#include "sim/advice/fixes/config_change.hpp"

namespace kafkasim::sim {

/// Adds the risks, the weakened guarantee, the priority, the growth and the direction that belong to the change's
/// settings.
void add_known_risks(ConfigChange& change, const Scenario& scenario);

}  // namespace kafkasim::sim
