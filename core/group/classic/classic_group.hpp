// One consumer group of the classic protocol: the coordinator's state machine (R5.5-R5.17).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/group/deadlines.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/group_messages.hpp"
#include "core/protocol/transaction_messages.hpp"

namespace kafkasim::core {

using GroupState = GroupStateChanged::State;
using RebalanceReason = GroupStateChanged::Reason;

/// R5.14: limit of a new member whose first JoinGroup is parked; fixed in Kafka.
inline constexpr Duration kNewMemberJoinTimeout = 5min;

/// A request that is held back.
struct Parked {
  bool waiting = false;
  RequestToken from;
  friend bool operator==(const Parked&, const Parked&) = default;
  FIELDS(waiting, from)
};

struct GroupMember {
  MemberId id;
  std::string client;
  Duration session_timeout{};
  Duration rebalance_timeout{};
  std::vector<std::string> protocols;  // in the member's preference order
  std::vector<TopicId> subscription;
  Generation subscription_generation;  // told inside the subscription (KIP-792)
  Assignment assignment;
  Parked join;                // awaitingJoin
  Parked sync;                // awaitingSync
  bool is_new = false;        // its first JoinGroup is parked
  std::string instance_id{};  // group.instance.id; "" = dynamic
  SubscriptionDetails details{};
  std::string replacement{};  // another client that took over its group.instance.id; Kafka leaves `client` as it was
  OpaqueBytes assignment_bytes{};

  const std::string& current_client() const { return replacement.empty() ? client : replacement; }
  bool is_static() const { return !instance_id.empty(); }
  friend bool operator==(const GroupMember&, const GroupMember&) = default;
  FIELDS(id, client, session_timeout, rebalance_timeout, protocols, subscription, subscription_generation, assignment,
         join, sync, is_new, instance_id, details, replacement, assignment_bytes)
};

/// A static member that is back in a Stable group (R5.16): its new id counts once it is written, else all is as before.
struct StaticMemberRejoin {
  MemberId id;         // the new one
  GroupMember before;  // under its old id
  MemberId leader;     // then
  bool may_skip_assignment = true;
  friend bool operator==(const StaticMemberRejoin&, const StaticMemberRejoin&) = default;
  FIELDS(id, before, leader, may_skip_assignment)
};

/// A record of the group that a step wants written.
struct GroupWrite {
  enum class Kind : std::uint8_t { new_group, assignment, empty_group, static_rejoin } kind = Kind::new_group;
  GroupMetadataRecord record;
  StaticMemberRejoin static_rejoin{};
};

/// What a group may use during one step of it.
struct GroupStep {
  Turn& turn;
  const BrokerConfig& config;
  Deadlines& deadlines;
  std::optional<GroupWrite> write{};  // the step's outcome
};

class ClassicGroup {
 public:
  explicit ClassicGroup(GroupId id = {}) : id_{id} {}
  /// As it was last written to the log: Empty, or Stable in the written generation (R5.2).
  explicit ClassicGroup(const GroupMetadataRecord& record);
  /// A Stable group of the members that remain of a consumer group (R5.26).
  ClassicGroup(GroupId id, Generation generation, std::vector<GroupMember> members, Instant wall);
  /// Starts the session timers of that group, and a rebalance unless `reason` is none. Returns the note of its state,
  /// which the caller reports when the log has accepted the conversion.
  GroupStateChanged on_downgraded(RebalanceReason reason, GroupStep& step);
  /// Fresh session timers after a load (R5.2); a group above group.max.size rebalances.
  void on_loaded(GroupStep& step);
  /// The coordinator moved away: parked requests are answered NOT_COORDINATOR.
  void on_unloaded(GroupStep& step);
  void answer_parked(ErrorCode error, GroupStep& step);

  /// Answered here or parked.
  void join(RequestToken from, JoinGroupRequest&& request, GroupStep& step);
  /// Answered here or parked; the leader's sync asks for a write.
  void sync(RequestToken from, const SyncGroupRequest& request, GroupStep& step);
  /// Says whether a rebalance is under way (R5.13); restarts the session timer.
  ErrorCode heartbeat(const HeartbeatRequest& request, GroupStep& step);
  /// Removes these members at once, then rebalances (R5.15). An error for each.
  std::vector<ErrorCode> leave(const std::vector<LeaveGroupRequest::Member>& leaving, GroupStep& step);
  /// Whether this member may commit now (R5.17). NONE: yes, and its session timer was restarted where it should be.
  ErrorCode validate_commit(const OffsetCommitRequest& request, GroupStep& step);
  /// The same for the offsets of a transaction: whoever tells no membership is believed, and the state does not matter.
  ErrorCode validate_transactional_commit(const TxnOffsetCommitRequest& request) const;
  void on_deadline(const DeadlineKey& key, GroupStep& step);
  /// The leader's assignment of `record` is committed, or could not be written (R5.11). `error` as clients see it.
  void on_assignment_written(const GroupMetadataRecord& record, ErrorCode error, GroupStep& step);
  /// The new id of a static member is committed, or could not be written.
  void on_static_rejoin_written(const StaticMemberRejoin& static_rejoin, ErrorCode error, GroupStep& step);
  /// The record that creates the group could not be written: its first member is turned away.
  void on_creation_failed(ErrorCode error, GroupStep& step);

  GroupId id() const { return id_; }
  GroupState state() const { return state_; }
  Generation generation() const { return generation_; }
  /// The chosen assignor; "" before the first generation and when Empty.
  const std::string& protocol() const { return protocol_; }
  const std::string& protocol_type() const { return protocol_type_; }
  GroupMetadataRecord record() const;
  /// "" = none.
  const MemberId& leader() const { return leader_; }
  const std::map<MemberId, GroupMember>& members() const { return members_; }
  const GroupMember* member(const MemberId& id) const;
  /// Ids handed out whose owner has not joined yet (R5.5).
  const std::set<MemberId>& pending_members() const { return pending_join_; }
  /// Members of this generation that have not sent SyncGroup (R5.10).
  const std::set<MemberId>& pending_sync() const { return pending_sync_; }
  /// Since when nobody needs an offset of that topic that was committed at `committed` (R5.19); none: it is needed.
  std::optional<Instant> unused_since(TopicId topic, Instant committed) const;
  /// By the coordinator's clock.
  const Instant& state_since() const { return state_since_; }
  /// Why the latest rebalance began.
  RebalanceReason reason() const { return reason_; }
  /// It was empty, and waits for more members for group.initial.rebalance.delay.ms (R5.7).
  bool in_initial_delay() const { return state_ == GroupState::preparing_rebalance && previous_ == GroupState::empty; }

  friend bool operator==(const ClassicGroup&, const ClassicGroup&) = default;
  FIELDS(id_, state_, previous_, generation_, protocol_, leader_, members_, pending_join_, pending_sync_, newcomer_,
         window_, remaining_, next_member_, reason_, protocol_type_, state_since_, static_members_)

 private:
  void join_new(RequestToken from, JoinGroupRequest&& request, GroupStep& step);
  void join_known(RequestToken from, JoinGroupRequest&& request, GroupStep& step);
  void join_static(RequestToken from, JoinGroupRequest&& request, GroupStep& step);
  GroupMember& replace(const MemberId& old, const MemberId& id, GroupStep& step);
  void add_and_rebalance(RequestToken from, JoinGroupRequest&& request, GroupStep& step);
  void update_and_rebalance(GroupMember& member, RequestToken from, JoinGroupRequest&& request, RebalanceReason reason,
                            GroupStep& step);
  bool accepts(const MemberId& member, std::int32_t max_size) const;
  bool supports(const JoinGroupRequest& request) const;
  bool common(const std::string& protocol) const;
  bool exists(const MemberId& member) const { return members_.contains(member); }
  ErrorCode validate(const MemberId& member, const std::string& instance_id) const;
  std::int32_t awaiting_join() const;
  bool all_here() const;

  void rebalance(RebalanceReason reason, GroupStep& step);
  void prepare_rebalance(RebalanceReason reason, GroupStep& step);
  void complete_join_if_all_here(GroupStep& step);
  void end_initial_window(GroupStep& step);
  void complete_join(GroupStep& step);
  void expire_pending_sync(GroupStep& step);
  void expire_session(const MemberId& member, GroupStep& step);
  void take_away(const MemberId& member, GroupStep& step);
  void remove(const MemberId& member, GroupStep& step);
  void elect_joined_leader(GroupStep& step);
  MemberId any_of(const std::vector<MemberId>& candidates, GroupStep& step) const;
  std::string select_protocol() const;
  Duration rebalance_timeout() const;

  void note_member(Decision decision, const MemberId& id, Duration limit, GroupStep& step) const;
  void move_to(GroupState state, GroupStep& step);
  void restart_session(const GroupMember& member, GroupStep& step);
  void drop_assignments(ErrorCode error, GroupStep& step);
  void answer_sync(GroupMember& member, ErrorCode error, GroupStep& step);
  void answer_join(GroupMember& member, JoinGroupResponse&& response, GroupStep& step);
  void synced(const MemberId& member, GroupStep& step);
  JoinGroupResponse current_generation(const GroupMember& member) const;

  GroupId id_;
  GroupState state_ = GroupState::empty;
  GroupState previous_ = GroupState::empty;
  Generation generation_{0};
  std::string protocol_;
  MemberId leader_;
  std::map<MemberId, GroupMember> members_;
  std::set<MemberId> pending_join_;
  std::set<MemberId> pending_sync_;
  bool newcomer_ = false;  // somebody joined in the current window of the initial delay (R5.7)
  Duration window_{};      // length of that window
  Duration remaining_{};   // budget of the initial delay before it
  std::uint32_t next_member_ = 1;
  RebalanceReason reason_ = RebalanceReason::none;
  std::string protocol_type_;                       // "" until somebody has been a member
  Instant state_since_{};                           // by the coordinator's clock
  std::map<std::string, MemberId> static_members_;  // by group.instance.id
};

}  // namespace kafkasim::core
