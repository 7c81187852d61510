// One step of a member towards its target assignment (R5.22).
#pragma once

#include <cstdint>
#include <functional>

#include "core/base/ids.hpp"
#include "core/group/consumer/rules.hpp"
#include "core/protocol/consumer_group_records.hpp"

namespace kafkasim::core {

struct ReconciliationInput {
  std::int32_t target_epoch = 0;
  const Assignment& target;
  const Assignment* owned = nullptr;  // the partitions that the member reports; null if it sent no list
  bool subscription_changed = false;
  std::function<bool(TopicId)> subscribes;
  std::function<bool(TopicPartition)> has_owner;  // any member has it assigned or pending revocation
};

/// Returns `current` if the member cannot advance. The time depends only on the member's own partitions.
CurrentAssignment reconciled(const CurrentAssignment& current, const ReconciliationInput& input,
                             const ConsumerGroupRules& rules);

/// Returns null if `list` does not have the partition.
const AssignedPartition* find_assigned(const AssignedPartitions& list, TopicPartition partition);
Assignment without_epochs(const AssignedPartitions& list);

}  // namespace kafkasim::core
