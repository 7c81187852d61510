// What brokers store about share groups (KIP-932): the members in __consumer_offsets, and the delivery state of the
// records in __share_group_state.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

/// A share-partition is one partition as one share group consumes it.
struct SharePartitionKey {
  GroupId group;
  TopicPartition partition;
  friend auto operator<=>(const SharePartitionKey&, const SharePartitionKey&) = default;
  FIELDS(group, partition)
};

enum class ShareRecordState : std::uint8_t { available, acquired, acknowledged, archived };

/// A record in such a state is never delivered again.
constexpr bool is_complete(ShareRecordState state) {
  return state == ShareRecordState::acknowledged || state == ShareRecordState::archived;
}

/// The state of the offsets from `first` to `last`, both included.
struct ShareStateBatch {
  Offset first;
  Offset last;
  ShareRecordState state = ShareRecordState::available;
  std::int32_t delivery_count = 0;
  friend bool operator==(const ShareStateBatch&, const ShareStateBatch&) = default;
  FIELDS(first, last, state, delivery_count)
};

/// The durable state of a share-partition, or a change to it. It never holds acquired records.
struct ShareState {
  SharePartitionKey key;
  LeaderEpoch leader_epoch{};              // of the partition; it fences the writes of earlier leaders
  Offset start_offset{};                   // unknown until a leader has written one
  std::vector<ShareStateBatch> batches{};  // ascending, without overlap
  friend bool operator==(const ShareState&, const ShareState&) = default;
  FIELDS(key, leader_epoch, start_offset, batches)
};

/// A record of __share_group_state. A snapshot replaces the state, and an update is merged into it.
struct ShareStateRecord {
  ShareState state;
  bool snapshot = false;
  friend bool operator==(const ShareStateRecord&, const ShareStateRecord&) = default;
  FIELDS(state, snapshot)
};

struct ShareMember {
  std::string client_id;              // "workers/1"
  std::vector<TopicId> subscription;  // ascending
  std::int32_t epoch = 0;
  std::int32_t previous_epoch = -1;
  std::vector<TopicPartition> assignment{};  // ascending; what the coordinator has sent to the member
  std::vector<TopicPartition> target{};      // ascending; what the assignor has computed
  friend bool operator==(const ShareMember&, const ShareMember&) = default;
  FIELDS(client_id, subscription, epoch, previous_epoch, assignment, target)
};

/// A record of __consumer_offsets.
struct ShareMemberRecord {
  GroupId group;
  std::string member_id;
  std::optional<ShareMember> member;  // no value: a tombstone
  friend bool operator==(const ShareMemberRecord&, const ShareMemberRecord&) = default;
  FIELDS(group, member_id, member)
};

/// A record of __consumer_offsets. The maps hold numbers of partitions.
struct ShareGroupRecord {
  GroupId group;
  std::int32_t epoch = 1;
  std::int32_t assignment_epoch = 1;
  Instant assigned_at = Instant::min();           // the wall time of the latest target assignment
  IdMap<TopicId, std::int32_t> subscribed{};      // the subscribed topics as of `epoch`
  IdMap<TopicId, std::int32_t> initialized{};     // the partitions that the share coordinator has a state for
  bool newly_initialized = false;  // `initialized` has grown, and the epoch has not been raised for that yet
  friend bool operator==(const ShareGroupRecord&, const ShareGroupRecord&) = default;
  FIELDS(group, epoch, assignment_epoch, assigned_at, subscribed, initialized, newly_initialized)
};

using ShareRecord = TaggedUnion<ShareGroupRecord, ShareMemberRecord, ShareStateRecord>;
using ShareRecords = std::vector<ShareRecord>;

}  // namespace kafkasim
