// The configuration changes with which kafka-reassign-partitions.sh sets and removes a replication throttle (OP-9).
#pragma once

#include <cstdint>
#include <vector>

#include "core/protocol/message.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim::sim {

/// Throttles `move` and all reassignments in progress to `rate` bytes per second on each of their brokers. A move
/// without replicas adds nothing to those in progress.
std::vector<Request> throttle_requests(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move,
                                       std::int64_t rate);

/// Removes the rates from all unfenced brokers, and the lists of throttled replicas from the topics of `move`.
std::vector<Request> unthrottle_requests(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move);

/// Whether a topic of `move` has throttled replicas.
bool is_throttled(const MetadataImage& image, const AlterPartitionReassignmentsRequest& move);

}  // namespace kafkasim::sim
