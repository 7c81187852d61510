// One group of the consumer protocol: the coordinator's state machine (KIP-848, R5.20-R5.26).
//
// An operation changes the group only by applying the records that it writes. A new coordinator applies the same
// records, and a refused write is reverted by applying the previous values. An operation that fails changes nothing.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/shared_value.hpp"
#include "core/group/consumer/consumer_step.hpp"
#include "core/protocol/group_messages.hpp"
#include "core/protocol/transaction_messages.hpp"

namespace kafkasim::core {

/// The latest values of a member's three records.
struct ConsumerMember {
  SharedValue<ConsumerMemberMetadata> metadata;  // null only between the records of one operation
  SharedValue<Assignment> target_value;
  SharedValue<CurrentAssignment> current_value;

  const Assignment& target() const;
  const CurrentAssignment& current() const;
  friend bool operator==(const ConsumerMember&, const ConsumerMember&) = default;
  FIELDS(metadata, target_value, current_value)
};

/// A member of a classic group that becomes a consumer group.
struct UpgradedMember {
  MemberId id;
  ConsumerMemberMetadata metadata;
  Assignment assignment;
};

/// The settings that apply to a group: its own, or else the broker's.
ConsumerGroupConfig effective_config(const BrokerConfig& config, GroupId group);

/// The errors that do not depend on the state of a group.
ErrorCode validate_heartbeat(const ConsumerGroupHeartbeatRequest& request, const BrokerConfig& config);

class ConsumerGroup {
 public:
  using State = GroupStateChanged::State;
  using Reason = GroupStateChanged::Reason;

  explicit ConsumerGroup(GroupId id = {}, const ConsumerGroupRules& rules = {})
      : id_{id}, first_epoch_{rules.starts_at_epoch_one ? 1 : 0} {}

  /// Applies a record of the log, and returns the record that reverts it.
  ConsumerGroupRecord apply(ConsumerGroupRecord record);
  /// Reverts an operation. `undo` is that of its ConsumerStep.
  void revert(const std::vector<ConsumerGroupRecord>& undo);
  /// The tombstones for all records of the group.
  std::vector<ConsumerGroupRecord> tombstones() const;
  /// Starts the timers that a new coordinator starts (R5.2), unless they are running.
  void start_timers(ConsumerStep& step) const;
  /// `is_initial`: the timer is one of start_timers().
  void on_timer(ConsumerTimer timer, const MemberId& id, bool is_initial, ConsumerStep& step);

  /// A join, a regular heartbeat or a leave (R5.20, R5.21). The request has passed validate_heartbeat().
  ConsumerGroupHeartbeatResponse heartbeat(const ConsumerGroupHeartbeatRequest& request, ConsumerStep& step);

  // Members of the classic protocol (R5.26).
  /// Fills this new group with the members of a classic group.
  void upgrade(Generation generation, std::vector<UpgradedMember> members, ConsumerStep& step);
  JoinGroupResponse join(const JoinGroupRequest& request, ConsumerStep& step);
  SyncGroupResponse sync(const SyncGroupRequest& request, ConsumerStep& step) const;
  ErrorCode heartbeat(const HeartbeatRequest& request, ConsumerStep& step) const;
  /// Returns an error for each member. An operator can also remove members of the consumer protocol this way.
  std::vector<ErrorCode> leave(const std::vector<LeaveGroupRequest::Member>& leaving, ConsumerStep& step);

  // Offsets (R5.52).
  ErrorCode validate_commit(const OffsetCommitRequest& request) const;
  ErrorCode validate_commit(const TxnOffsetCommitRequest& request) const;
  ErrorCode validate_fetch(const OffsetFetchRequest& request) const;

  GroupId id() const { return id_; }
  State state() const;
  std::int32_t epoch() const { return epoch_ ? epoch_->epoch : first_epoch_; }
  Instant assigned_at() const {
    return target_epoch_ ? target_epoch_->computed_at.value_or(Instant::min()) : Instant::min();
  }
  std::int32_t assignment_epoch() const { return target_epoch_ ? target_epoch_->epoch : first_epoch_; }
  const std::map<MemberId, ConsumerMember>& members() const { return members_; }
  const ConsumerMember* member(const MemberId& id) const;
  std::int32_t size() const { return static_cast<std::int32_t>(members_.size()); }
  std::int32_t classic_members() const { return classic_members_; }
  /// The member that has the partition assigned or pending revocation, or null.
  const MemberId* owner(TopicPartition partition) const;
  /// Whether any member subscribes to the topic, by name or by a resolved pattern.
  bool subscribes(TopicId topic) const { return subscriptions_.contains(topic); }
  /// The topics of one member, by name and by resolved pattern, sorted.
  std::vector<TopicId> topics_of(const ConsumerMemberMetadata& metadata) const;
  /// Changes when a subscribed topic is created, or gets other partitions or racks.
  std::uint64_t metadata_hash(const SubscribableTopics& topics) const;
  /// The assignor that most members prefer, or else the broker's first.
  const std::string& assignor(const BrokerConfig& config) const;

  friend bool operator==(const ConsumerGroup&, const ConsumerGroup&) = default;
  FIELDS(id_, first_epoch_, epoch_, target_epoch_, members_, resolved_, checked_version_, last_member_number_, reason_,
         reported_)
  // These are indexes of members_ and resolved_.
  NOT_STATE(owners_, static_members_, subscriptions_, patterns_, assignor_votes_, classic_protocols_, stable_members_,
            classic_members_)

 private:
  /// The member that a request is about, after the checks.
  struct Admission {
    ErrorCode error = ErrorCode::NONE;
    MemberId replaced{};  // the static member whose place the sender takes
  };
  struct PatternUse {
    std::int32_t members = 0;
    std::vector<TopicId> matching;
    friend bool operator==(const PatternUse&, const PatternUse&) = default;
    FIELDS(members, matching)
  };
  /// What a request has changed in a member's subscription.
  struct SubscriptionChange {
    bool changed = false;
    bool raises_epoch = false;  // it does not if the member has only named a pattern that is not resolved yet
    bool new_member = false;
  };

  // consumer_group.cpp
  void swap_value(const std::string& name, SharedValue<ConsumerGroupEpoch>& value);
  void swap_value(const std::string& name, SharedValue<TargetAssignmentEpoch>& value);
  void swap_value(const std::string& name, SharedValue<ConsumerMemberMetadata>& value);
  void swap_value(const std::string& name, SharedValue<Assignment>& value);
  void swap_value(const std::string& name, SharedValue<CurrentAssignment>& value);
  void swap_value(const std::string& name, SharedValue<ResolvedPattern>& value);
  void index(const MemberId& id, const ConsumerMemberMetadata& metadata, std::int32_t change);
  void index(const MemberId& id, const CurrentAssignment& current, std::int32_t change);
  void write(const std::string& name, ConsumerGroupRecord::Value value, ConsumerStep& step);
  Decided decided(Decision decision, const MemberId& id, std::int64_t limit = 0) const;
  void report_state(ConsumerStep& step);

  // heartbeat.cpp
  ErrorCode identify(const MemberId& id, const std::string& instance_id) const;
  bool rejects_as_full(const MemberId& id, const std::string& instance_id, const std::string& client,
                       ConsumerStep& step) const;
  Admission admit(const ConsumerGroupHeartbeatRequest& request, ConsumerStep& step) const;
  ConsumerGroupHeartbeatResponse leave(const ConsumerGroupHeartbeatRequest& request, ConsumerStep& step);
  void replace(const MemberId& old_id, const MemberId& id, const std::string& client, ConsumerStep& step);
  SubscriptionChange update_member(const MemberId& id, ConsumerMemberMetadata metadata, ConsumerStep& step);
  void delete_member(const MemberId& id, ConsumerStep& step);
  void remove(const std::set<MemberId>& ids, Reason reason, ConsumerStep& step);

  // target_assignment.cpp
  void raise_epoch(Reason reason, ConsumerStep& step);
  void update_epoch(const MemberId& id, SubscriptionChange change, ConsumerStep& step);
  void update_target(ConsumerStep& step);
  void reconcile(const MemberId& id, const Assignment* owned, bool subscription_changed, ConsumerStep& step);

  // patterns.cpp
  void refresh_patterns(ConsumerStep& step) const;
  void resolve_patterns(ConsumerStep& step);
  void delete_if_unused(const std::string& pattern, ConsumerStep& step);

  // classic_members.cpp
  bool supports(const JoinGroupRequest& request) const;
  bool may_downgrade(std::int32_t remaining_members, const BrokerConfig& config) const;
  ErrorCode validate_classic(const MemberId& id, const std::string& instance_id, Generation generation) const;
  bool waits_for_release(const ConsumerMember& waiting) const;
  MemberId new_member_id(const JoinGroupRequest& request);

  // commits.cpp
  ErrorCode validate_epoch(const MemberId& id, Generation generation,
                           const std::vector<OffsetCommitRequest::Partition>& partitions) const;

  GroupId id_;
  std::int32_t first_epoch_ = 1;
  SharedValue<ConsumerGroupEpoch> epoch_;
  SharedValue<TargetAssignmentEpoch> target_epoch_;
  std::map<MemberId, ConsumerMember> members_;
  std::map<std::string, SharedValue<ResolvedPattern>> resolved_;

  // The log does not have these.
  std::int64_t checked_version_ = -1;  // the SubscribableTopics::changed_version() that the metadata hash covers
  std::int32_t last_member_number_ = 0;
  Reason reason_ = Reason::none;                              // of the latest group epoch
  std::pair<State, std::int32_t> reported_{State::dead, -1};  // the state and the epoch in the last note

  IdMap<TopicPartition, MemberId> owners_;
  std::map<std::string, MemberId> static_members_;  // by instance id
  IdMap<TopicId, std::int32_t> subscriptions_;      // the number of members and resolved patterns that name the topic
  std::map<std::string, PatternUse> patterns_;
  std::map<std::string, std::int32_t> assignor_votes_;
  std::map<std::string, std::int32_t> classic_protocols_;  // the number of members that support each
  std::map<std::int32_t, std::int32_t> stable_members_;    // their number, by member epoch
  std::int32_t classic_members_ = 0;
};

}  // namespace kafkasim::core
