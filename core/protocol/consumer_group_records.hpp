// The records of __consumer_offsets that hold a group of the consumer protocol (KIP-848, R5.20).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_value.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

using MemberId = std::string;
using Assignment = std::vector<TopicPartition>;

/// Bytes of a real client, which the coordinator compares, stores and forwards. Simulated clients leave them empty.
using OpaqueBytes = SharedValue<std::string>;

/// What a subscription tells assignors beside its topics (ConsumerProtocolSubscription and the user data in it).
struct SubscriptionDetails {
  Assignment owned{};                // of a member that keeps its partitions while it joins (KIP-429)
  Assignment previous{};             // the last assignment of the sticky assignor
  Generation previous_generation{};  // the generation of that assignment
  std::string rack{};                // client.rack
  SharedValue<std::map<std::string, std::string>> bytes{};  // of a real client: its metadata for each protocol
  friend bool operator==(const SubscriptionDetails&, const SubscriptionDetails&) = default;
  FIELDS(owned, previous, previous_generation, rack, bytes)
};

/// Member epochs with a special meaning in ConsumerGroupHeartbeat.
inline constexpr std::int32_t kJoinEpoch = 0;
inline constexpr std::int32_t kLeaveEpoch = -1;
inline constexpr std::int32_t kStaticLeaveEpoch = -2;  // a static member keeps its partitions until its session ends

/// A regular expression for topic names. core/ has no regex engine, so the pattern carries its matches.
struct TopicPattern {
  std::string text{};               // "" = no pattern
  std::vector<TopicId> matching{};  // all topics of the catalogue that match, whether they exist or not
  friend bool operator==(const TopicPattern&, const TopicPattern&) = default;
  FIELDS(text, matching)
};

/// The state of a member's reconciliation with its target assignment.
enum class MemberState : std::uint8_t {
  stable,
  unrevoked_partitions,   // the coordinator waits until the member has revoked partitions
  unreleased_partitions,  // the member waits for partitions that other members still own
};

/// ConsumerGroupMetadataValue.
struct ConsumerGroupEpoch {
  std::int32_t epoch = 1;
  std::uint64_t metadata_hash = 0;  // of the subscribed topics, their partitions and the racks of their replicas
  friend bool operator==(const ConsumerGroupEpoch&, const ConsumerGroupEpoch&) = default;
  FIELDS(epoch, metadata_hash)
};

/// The part of a JoinGroup request that a consumer group keeps for a member of the classic protocol.
struct ClassicMemberMetadata {
  Duration session_timeout{};
  std::vector<std::string> protocols{};
  Generation subscription_generation{};
  SubscriptionDetails details{};
  friend bool operator==(const ClassicMemberMetadata&, const ClassicMemberMetadata&) = default;
  FIELDS(session_timeout, protocols, subscription_generation, details)
};

/// ConsumerGroupMemberMetadataValue.
struct ConsumerMemberMetadata {
  std::string client{};
  std::string instance_id{};  // "" = dynamic
  std::string rack{};
  Duration rebalance_timeout{};
  std::vector<TopicId> topics{};  // sorted
  TopicPattern pattern{};
  std::string server_assignor{};  // "" = no preference
  std::optional<ClassicMemberMetadata> classic{};
  friend bool operator==(const ConsumerMemberMetadata&, const ConsumerMemberMetadata&) = default;
  FIELDS(client, instance_id, rack, rebalance_timeout, topics, pattern, server_assignor, classic)
};

/// ConsumerGroupTargetAssignmentMetadataValue.
struct TargetAssignmentEpoch {
  std::int32_t epoch = 1;
  std::optional<Instant> computed_at{};  // by the coordinator's clock
  friend bool operator==(const TargetAssignmentEpoch&, const TargetAssignmentEpoch&) = default;
  FIELDS(epoch, computed_at)
};

struct AssignedPartition {
  TopicPartition partition;
  std::int32_t epoch = 0;  // the member epoch in which the member got it (KIP-1251)
  friend bool operator==(const AssignedPartition&, const AssignedPartition&) = default;
  FIELDS(partition, epoch)
};
using AssignedPartitions = std::vector<AssignedPartition>;  // sorted by partition

/// ConsumerGroupCurrentMemberAssignmentValue.
struct CurrentAssignment {
  std::int32_t epoch = kJoinEpoch;
  std::int32_t previous_epoch = -1;
  MemberState state = MemberState::stable;
  AssignedPartitions assigned{};
  AssignedPartitions pending_revocation{};
  friend bool operator==(const CurrentAssignment&, const CurrentAssignment&) = default;
  FIELDS(epoch, previous_epoch, state, assigned, pending_revocation)
};

/// ConsumerGroupRegularExpressionValue.
struct ResolvedPattern {
  std::vector<TopicId> topics{};  // sorted
  std::int64_t version = 0;       // of the metadata that it was resolved with
  Instant resolved_at{};          // by the coordinator's clock
  friend bool operator==(const ResolvedPattern&, const ResolvedPattern&) = default;
  FIELDS(topics, version, resolved_at)
};

/// The key is the group, the alternative of `value`, and `name`. A null value is a tombstone. The log and the
/// coordinator share the values.
struct ConsumerGroupRecord {
  using Value = TaggedUnion<SharedValue<ConsumerGroupEpoch>, SharedValue<TargetAssignmentEpoch>,
                            SharedValue<ConsumerMemberMetadata>, SharedValue<Assignment>,  // the target, sorted
                            SharedValue<CurrentAssignment>, SharedValue<ResolvedPattern>>;
  GroupId group;
  std::string name;  // the member id or the text of the pattern; "" for the two epochs
  Value value;

  bool is_tombstone() const {
    return value.visit([](const auto& shared) { return !shared; });
  }
  /// The tombstone of the group epoch is the last record of a group.
  bool deletes_group() const { return holds_alternative<SharedValue<ConsumerGroupEpoch>>(value) && is_tombstone(); }
  friend bool operator==(const ConsumerGroupRecord&, const ConsumerGroupRecord&) = default;
  FIELDS(group, name, value)
};

}  // namespace kafkasim
