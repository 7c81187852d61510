// Selects the replica that a consumer should fetch from (RackAwareReplicaSelector, KIP-392).
#pragma once

#include <string>

#include "core/replication/partition.hpp"

namespace kafkasim::core {

/// Returns the most caught-up in-sync follower in the consumer's rack that has `fetch_offset`. An unknown id means that
/// the consumer fetches from the leader: there is no such follower, `rack` is empty, or the leader is in that rack.
/// That is also the result if the leader is in the consumer's rack.
BrokerId closest_replica(const Partition& leader, const std::string& rack, Offset fetch_offset, const View& view);

}  // namespace kafkasim::core
