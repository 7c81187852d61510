// The hosts that run a KRaft controller, alone or combined with a broker: creation, disk and committed metadata.
#pragma once

#include <vector>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// The node ids of all KRaft controllers in ascending order. It is empty in ZooKeeper mode.
std::vector<NodeId> voter_ids(const ClusterSpec& cluster);

/// Creates the controller of a voter from the host's disk. At time 0 there is no disk, and the caller calls form().
core::Controller make_controller(const World& world, Host& host, const BrokerConfig& config);

/// Moves the metadata log from the controller of a process that ends to the host's disk.
void keep_metadata_disk(World& world, Host& host);

/// True if the connection goes to the controller's listener of a combined node.
bool uses_controller_listener(const Host& server, const Connection& connection);

}  // namespace kafkasim::sim
