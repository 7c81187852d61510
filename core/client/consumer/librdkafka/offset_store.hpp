// librdkafka's offset store: the offsets that a commit without arguments sends (L-32, L-33).
#pragma once

#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/protocol/group_messages.hpp"

namespace kafkasim::core::consumer {

class OffsetStore {
 public:
  using Entry = OffsetCommitRequest::Partition;

  void store(const Entry& entry) { stored_[entry.partition] = entry; }
  /// The coordinator has confirmed or reported this offset.
  void on_committed(const Entry& entry) { committed_[entry.partition] = entry; }
  /// These two are unknown if the partition has no such offset.
  Offset stored(TopicPartition tp) const;
  Offset committed(TopicPartition tp) const;
  /// The stored offset if it is greater than the committed one; otherwise unknown.
  Offset uncommitted(TopicPartition tp) const;
  /// All stored offsets that are greater than the committed ones.
  std::vector<Entry> uncommitted() const;
  /// Removes the partitions that are no longer assigned, and returns their stored offsets, whether greater or not.
  std::vector<Entry> remove_unassigned(const SubscriptionState& assignment);

  friend bool operator==(const OffsetStore&, const OffsetStore&) = default;
  FIELDS(stored_, committed_)

 private:
  bool is_uncommitted(const Entry& entry) const;

  PartitionMap<Entry> stored_;
  PartitionMap<Entry> committed_;
};

}  // namespace kafkasim::core::consumer
