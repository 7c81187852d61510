// The bars for the times without an active controller, without a leader, and below min.insync.replicas.
#pragma once

#include "sim/present/plot/lanes.hpp"

namespace kafkasim::sim {

/// Adds a lane for each of the three states.
void add_state_lanes(std::span<const RunData> runs, std::vector<EventLane>& lanes);

}  // namespace kafkasim::sim
