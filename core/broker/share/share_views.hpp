// Read-only views of the share groups on a broker, for metrics, checks and explanations.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/share_records.hpp"

namespace kafkasim::core {

class Broker;

struct ShareGroupView {
  std::int32_t epoch = 0;
  std::int32_t assignment_epoch = 0;
  std::vector<const ShareMember*> members;  // valid until the next call of the broker
  Instant assigned_at = Instant::min();     // the wall time of the target assignment
};
/// No value unless the broker is the group's coordinator and knows the group.
std::optional<ShareGroupView> share_group(const Broker& broker, GroupId group);

struct SharePartitionView {
  Offset start_offset;         // all records below it are complete or deleted
  Offset end_offset;           // no record from here on has been acquired
  std::int64_t acquired = 0;   // offsets
  std::int64_t completed = 0;  // acknowledged or archived offsets from the start offset on
  /// The lag as the admin client computes it, for the high watermark `end`.
  std::int64_t lag(Offset end) const { return end - start_offset - completed; }
};
/// The state in the memory of the partition's leader. No value until a ShareFetch has made this leader load it.
std::optional<SharePartitionView> share_partition(const Broker& broker, SharePartitionKey key);

struct ShareRecordsView {
  ShareStateBatch records;
  std::string holder;  // the client id of the member that has acquired them
  Instant lock_expiry = kNever;
};
/// The leader's in-flight records, ascending. Empty if share_partition() has no value.
std::vector<ShareRecordsView> share_records(const Broker& broker, SharePartitionKey key);

/// The partition of __share_group_state, which has `partitions` partitions, that stores the state of a share-partition.
std::int32_t share_state_partition(const std::string& group, const std::string& topic, std::int32_t partition,
                                   std::int32_t partitions);

}  // namespace kafkasim::core
