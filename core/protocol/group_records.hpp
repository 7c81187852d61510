// Records of __consumer_offsets: what a coordinator writes and a successor replays (R5.2).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"
#include "core/protocol/consumer_group_records.hpp"

namespace kafkasim {

struct OffsetCommitRecord {
  GroupId group;
  TopicPartition partition;
  Offset offset;
  LeaderEpoch leader_epoch;
  Instant committed_at{};    // by the coordinator's clock
  ProducerId producer_id{};  // known: it counts from the commit marker of that producer's transaction on (R4.12)
  std::int32_t metadata = 0;  // as in the request
  friend bool operator==(const OffsetCommitRecord&, const OffsetCommitRecord&) = default;
  FIELDS(group, partition, offset, leader_epoch, committed_at, producer_id, metadata)
};

/// The committed offset is gone.
struct OffsetTombstone {
  GroupId group;
  TopicPartition partition;
  friend bool operator==(const OffsetTombstone&, const OffsetTombstone&) = default;
  FIELDS(group, partition)
};

struct GroupMemberRecord {
  MemberId member;
  std::string client;  // "billing/1"
  Duration session_timeout{};
  Duration rebalance_timeout{};
  std::vector<TopicId> subscription;
  Assignment assignment;
  Generation subscription_generation{};
  std::string group_instance_id{};  // "" = dynamic
  SubscriptionDetails details{};
  std::string replacement{};  // see GroupMember; it is not part of Kafka's record and has no size
  OpaqueBytes assignment_bytes{};
  friend bool operator==(const GroupMemberRecord&, const GroupMemberRecord&) = default;
  FIELDS(member, client, session_timeout, rebalance_timeout, subscription, assignment, subscription_generation,
         group_instance_id, details, replacement, assignment_bytes)
};

struct GroupMetadataRecord {
  GroupId group;
  Generation generation;
  std::string protocol;  // "range"; "" when Empty
  MemberId leader;
  std::vector<GroupMemberRecord> members;
  std::string protocol_type{};  // "consumer"; "" until somebody has been a member
  Instant state_since{};        // currentStateTimestamp
  friend bool operator==(const GroupMetadataRecord&, const GroupMetadataRecord&) = default;
  FIELDS(group, generation, protocol, leader, members, protocol_type, state_since)
};

/// The group is gone.
struct GroupTombstone {
  GroupId group;
  friend bool operator==(const GroupTombstone&, const GroupTombstone&) = default;
  FIELDS(group)
};

/// A log holds mostly commits, so the largest alternative is a pointer.
struct GroupRecord {
  TaggedUnion<OffsetCommitRecord, SharedValue<GroupMetadataRecord>, OffsetTombstone, GroupTombstone,
              ConsumerGroupRecord>
      value;
  friend bool operator==(const GroupRecord&, const GroupRecord&) = default;
  FIELDS(value)
};
using GroupRecords = std::vector<GroupRecord>;

}  // namespace kafkasim
