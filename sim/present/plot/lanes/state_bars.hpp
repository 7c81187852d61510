// The bars for the times without an active controller, a leader or a consumer, and below min.insync.replicas.
#pragma once

#include "sim/present/plot/lanes.hpp"

namespace kafkasim::sim {

/// Adds a lane for each of the three states.
void add_state_lanes(std::span<const RunData> runs, std::vector<EventLane>& lanes);
/// Returns a lane with the summary's longest partition pause among the groups, unless the pause is too short to see.
EventLane longest_pause_lane(const RunData& run);

}  // namespace kafkasim::sim
