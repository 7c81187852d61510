// The classic protocol, the consumer protocol and committed offsets, with Kafka's field names.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/group_records.hpp"

namespace kafkasim {

/// Of a group, or of a transactional id.
struct FindCoordinatorRequest {
  GroupId group;
  TransactionalId transactional_id{};
  friend bool operator==(const FindCoordinatorRequest&, const FindCoordinatorRequest&) = default;
  FIELDS(group, transactional_id)
};

struct FindCoordinatorResponse {
  ErrorCode error = ErrorCode::NONE;
  BrokerId node;
  friend bool operator==(const FindCoordinatorResponse&, const FindCoordinatorResponse&) = default;
  FIELDS(error, node)
};

struct JoinGroupRequest {
  GroupId group;
  MemberId member_id;  // "" = a new dynamic member (KIP-394)
  std::string client_id;
  Duration session_timeout{};
  Duration rebalance_timeout{};
  std::vector<std::string> protocols;  // assignor names, the member's preference order
  std::vector<TopicId> subscription;
  /// KIP-800: told by the member, read by people only. `metadata`: a leader saw its topics change.
  enum class Reason : std::uint8_t { none, metadata } reason = Reason::none;
  /// JoinGroup v4+ (KIP-394, 2.2): a new member is first given its id. False: an older client.
  bool known_member_id_required = true;
  /// Inside the subscription (KIP-792): the generation it knows. Who has seen a newer one joins with other metadata.
  Generation subscription_generation{};
  std::string protocol_type = "consumer";
  std::string group_instance_id{};  // "" = a dynamic member (KIP-345)
  SubscriptionDetails details{};
  /// JoinGroup v9+ (KIP-814, 3.2): it may be told that the assignment stands. False: an older client.
  bool may_skip_assignment = true;
  friend bool operator==(const JoinGroupRequest&, const JoinGroupRequest&) = default;
  FIELDS(group, member_id, client_id, session_timeout, rebalance_timeout, protocols, subscription, reason,
         known_member_id_required, subscription_generation, protocol_type, group_instance_id, details,
         may_skip_assignment)
};

struct JoinGroupResponse {
  struct Member {
    MemberId member_id;
    std::vector<TopicId> subscription;
    std::string group_instance_id{};
    Generation subscription_generation{};
    SubscriptionDetails details{};
    friend bool operator==(const Member&, const Member&) = default;
    FIELDS(member_id, subscription, group_instance_id, subscription_generation, details)
  };
  ErrorCode error = ErrorCode::NONE;
  Generation generation;
  std::string protocol;
  MemberId leader;
  MemberId member_id;
  std::vector<Member> members;   // the leader's reply only
  bool skip_assignment = false;  // to a leader that is back: the group's assignment stands (KIP-814)
  friend bool operator==(const JoinGroupResponse&, const JoinGroupResponse&) = default;
  FIELDS(error, generation, protocol, leader, member_id, members, skip_assignment)
};

struct SyncGroupRequest {
  GroupId group;
  Generation generation;
  MemberId member_id;
  std::vector<std::pair<MemberId, Assignment>> assignments;  // from the leader only
  std::string protocol_type{};                               // v5+; "" = not told
  std::string protocol_name{};
  std::string group_instance_id{};
  SharedValue<std::map<MemberId, OpaqueBytes>> assignment_bytes{};
  friend bool operator==(const SyncGroupRequest&, const SyncGroupRequest&) = default;
  FIELDS(group, generation, member_id, assignments, protocol_type, protocol_name, group_instance_id, assignment_bytes)
};

struct SyncGroupResponse {
  ErrorCode error = ErrorCode::NONE;
  Assignment assignment;
  OpaqueBytes assignment_bytes{};
  friend bool operator==(const SyncGroupResponse&, const SyncGroupResponse&) = default;
  FIELDS(error, assignment, assignment_bytes)
};

struct HeartbeatRequest {
  GroupId group;
  Generation generation;
  MemberId member_id;
  std::string group_instance_id{};
  friend bool operator==(const HeartbeatRequest&, const HeartbeatRequest&) = default;
  FIELDS(group, generation, member_id, group_instance_id)
};

struct HeartbeatResponse {
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const HeartbeatResponse&, const HeartbeatResponse&) = default;
  FIELDS(error)
};

/// A consumer names itself, an operator's tool any number of members, static ones also by their instance id alone
/// (KIP-345).
struct LeaveGroupRequest {
  struct Member {
    MemberId member_id;
    std::string group_instance_id{};
    friend bool operator==(const Member&, const Member&) = default;
    FIELDS(member_id, group_instance_id)
  };
  GroupId group;
  std::vector<Member> members;
  friend bool operator==(const LeaveGroupRequest&, const LeaveGroupRequest&) = default;
  FIELDS(group, members)
};

struct LeaveGroupResponse {
  ErrorCode error = ErrorCode::NONE;  // of the whole request, else the first member's, as a consumer reads it
  std::vector<ErrorCode> members;     // in the order of the request
  friend bool operator==(const LeaveGroupResponse&, const LeaveGroupResponse&) = default;
  FIELDS(error, members)
};

/// The only request of the consumer protocol (KIP-848). A field without a value has not changed since the last request.
/// A join needs `rebalance_timeout`, `topics` or `pattern`, and an empty list in `owned`.
struct ConsumerGroupHeartbeatRequest {
  GroupId group;
  MemberId member_id;             // the member generates it (KIP-1082)
  std::int32_t member_epoch = 0;  // or kJoinEpoch, kLeaveEpoch, kStaticLeaveEpoch
  std::string client_id{};
  std::string instance_id{};  // "" = dynamic; a static member sends it in every request
  std::optional<std::string> rack{};
  std::optional<Duration> rebalance_timeout{};
  std::optional<std::vector<TopicId>> topics{};
  std::optional<TopicPattern> pattern{};  // an empty text ends a subscription by pattern
  std::optional<std::string> server_assignor{};
  std::optional<Assignment> owned{};
  friend bool operator==(const ConsumerGroupHeartbeatRequest&, const ConsumerGroupHeartbeatRequest&) = default;
  FIELDS(group, member_id, member_epoch, client_id, instance_id, rack, rebalance_timeout, topics, pattern,
         server_assignor, owned)
};

struct ConsumerGroupHeartbeatResponse {
  ErrorCode error = ErrorCode::NONE;
  MemberId member_id{};
  std::int32_t member_epoch = 0;
  Duration heartbeat_interval{};
  std::optional<Assignment> assignment{};  // sorted; set after a change, a join, or a request with all fields
  friend bool operator==(const ConsumerGroupHeartbeatResponse&, const ConsumerGroupHeartbeatResponse&) = default;
  FIELDS(error, member_id, member_epoch, heartbeat_interval, assignment)
};

struct OffsetCommitRequest {
  struct Partition {
    TopicPartition partition;
    Offset offset;
    LeaderEpoch leader_epoch;
    std::int32_t metadata = 0;  // stands for the text of a real client; 0 is none
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, offset, leader_epoch, metadata)
  };
  GroupId group;
  Generation generation;  // or the member epoch; unknown = no membership
  MemberId member_id;
  std::vector<Partition> partitions;
  std::string group_instance_id{};
  friend bool operator==(const OffsetCommitRequest&, const OffsetCommitRequest&) = default;
  FIELDS(group, generation, member_id, partitions, group_instance_id)
};

struct OffsetCommitResponse {
  ErrorCode error = ErrorCode::NONE;  // all partitions fail or succeed together here
  friend bool operator==(const OffsetCommitResponse&, const OffsetCommitResponse&) = default;
  FIELDS(error)
};

struct OffsetFetchRequest {
  GroupId group;
  std::vector<TopicPartition> partitions;
  MemberId member_id{};  // only a member of the consumer protocol sends its id and epoch
  std::int32_t member_epoch = -1;
  friend bool operator==(const OffsetFetchRequest&, const OffsetFetchRequest&) = default;
  FIELDS(group, partitions, member_id, member_epoch)
};

struct OffsetFetchResponse {
  struct Partition {
    TopicPartition partition;
    Offset offset;  // unknown = none committed
    LeaderEpoch leader_epoch;
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, offset, leader_epoch)
  };
  ErrorCode error = ErrorCode::NONE;
  std::vector<Partition> partitions;
  friend bool operator==(const OffsetFetchResponse&, const OffsetFetchResponse&) = default;
  FIELDS(error, partitions)
};

}  // namespace kafkasim
