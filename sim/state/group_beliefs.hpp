// A group of the consumer protocol at one time: its epochs, and the assignments of each member.
#pragma once

#include <optional>
#include <string>

#include "sim/state/beliefs.hpp"

namespace kafkasim::sim {

/// The truth is the coordinator's state. Each belief has a member's epoch, its current and target assignment, and what
/// it waits for. Returns nothing unless a coordinator has the group as a consumer group.
std::optional<PartitionBeliefs> consumer_group_beliefs(const View& view, const std::string& group);

}  // namespace kafkasim::sim
