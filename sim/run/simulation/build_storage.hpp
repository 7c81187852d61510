// What the cluster has stored at time 0: its metadata and the logs of its replicas.
#pragma once

#include <string>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Empty if the broker has no rack.
std::string rack_of(const Scenario& scenario, int broker);

/// Registers the brokers, and places the replicas of the scenario's topics and of the internal topics.
MetadataImage initial_metadata(World& world);

/// Every replica has the preloaded records, flushed and below the checkpointed high watermark, in epoch 0.
core::StoredReplica initial_replica(const World& world, TopicPartition tp, const MetadataImage& image);

}  // namespace kafkasim::sim
