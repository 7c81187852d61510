// The keys and settings with which a healthy time cannot change what happens later. `run --focus` leaves load out only
// if a scenario has no others, so a new key needs no entry here to be safe.
#pragma once

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The first key of a variant's tree that is not on the list. focus_obstacle() checks the values of those that are.
FocusObstacle find_unsteady_key(const Node& root);

}  // namespace kafkasim::sim
