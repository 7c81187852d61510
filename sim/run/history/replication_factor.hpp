// The replication factor with which Kafka's UnderReplicatedPartitions compares the ISR.
#pragma once

#include <cstddef>
#include <iterator>

#include "core/protocol/metadata_records.hpp"

namespace kafkasim::sim {

/// The replicas that a reassignment adds do not count (OngoingReassignmentState.replicationFactor).
inline std::ptrdiff_t replication_factor_of(const PartitionRegistration& partition) {
  return std::ssize(partition.replicas) - std::ssize(partition.adding);
}

inline bool is_under_replicated(const PartitionRegistration& partition) {
  return std::ssize(partition.isr) < replication_factor_of(partition);
}

}  // namespace kafkasim::sim
