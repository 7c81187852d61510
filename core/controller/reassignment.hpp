// Partition reassignment (R2.49; ReplicationControlManager.alterPartitionReassignments).
#pragma once

#include <vector>

#include "core/base/error_code.hpp"
#include "core/controller/partition_changes.hpp"

namespace kafkasim::core {

/// Reassigns the partition to `replicas`: new replicas catch up first, then the old ones are removed. Null cancels a
/// reassignment in progress. Appends any change to `write` and returns the error code for the response.
ErrorCode reassign_partition(const MetadataImage& image, TopicPartition tp, const std::vector<BrokerId>* replicas,
                             const ElectionRules& rules, Write& write);

}  // namespace kafkasim::core
