// Membership in a group of the classic protocol: joining, heartbeats, leaving (AbstractCoordinator,
// ConsumerCoordinator; C-36 to C-56). It says what becomes of the member's partitions; its consumer reads them, commits
// and talks to brokers.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/consumer/fetcher.hpp"
#include "core/client/consumer/join_step.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/client/consumer/transport.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/group_messages.hpp"

namespace kafkasim::core::consumer {

/// In any order, each once or often: a subscription is a set.
bool same_topics(const std::vector<TopicId>& a, const std::vector<TopicId>& b);

enum class MemberState : std::uint8_t { unjoined, preparing_rebalance, completing_rebalance, stable };

/// Who a member is to its coordinator. An answer counts while the member is still the one that asked.
struct MemberIdentity {
  Generation generation;  // unknown: none
  MemberId member_id;     // "" = none
  friend bool operator==(const MemberIdentity&, const MemberIdentity&) = default;
  FIELDS(generation, member_id)
};

/// What a step of a rebalance does to a member's partitions. `revoked` and `added` are what its listener is told;
/// absent: it is not called.
struct AssignmentChange {
  std::optional<std::vector<TopicPartition>> revoked;
  bool lost = false;  // others may have them already: onPartitionsLost
  std::optional<std::vector<TopicPartition>> added;
  std::vector<TopicPartition> all;  // its partitions from now on
  friend bool operator==(const AssignmentChange&, const AssignmentChange&) = default;
  FIELDS(revoked, lost, added, all)
};

/// What upkeep() came to: a change to carry out before the next call of it, an exception for the application, or
/// neither, with or without a place in the group.
struct Upkeep {
  std::optional<AssignmentChange> change;
  Thrown thrown;
  bool joined = false;
};

/// The consumer as its membership sees it, for one turn.
class MembershipHost {
 public:
  const ConsumerConfig& config;
  const Catalogue& catalogue;
  GroupId group;
  const std::string& client_id;
  std::vector<TopicId>& topics;                         // subscribed
  const std::optional<std::vector<TopicId>>& matching;  // what its pattern allows; none: it subscribes by name
  ClientMetadata& metadata;
  SubscriptionState& subscriptions;
  Turn& turn;

  /// It is not known, or its connection has just failed.
  virtual bool coordinator_unknown() = 0;
  virtual void look_for_coordinator() = 0;
  /// The heartbeat thread asks anew at every other tick.
  virtual void look_again_for_coordinator() = 0;
  /// It has not answered for a whole session.
  virtual void give_up_coordinator() = 0;
  /// The error may say that this is no coordinator (any more), or that its connection was lost.
  virtual void doubt_coordinator(ErrorCode error) = 0;
  virtual void ask_coordinator(Request request, Duration timeout) = 0;
  /// One pass of the network loop: answers reach the membership meanwhile.
  virtual void read_network() = 0;
  virtual void write_network() = 0;
  /// The automatic commit before partitions are given up: its outcome comes as on_commit_before_join. False: it has to
  /// wait until the coordinator is found.
  virtual bool commit_positions() = 0;

 protected:
  MembershipHost(const ConsumerConfig& config_, const Catalogue& catalogue_, GroupId group_,
                 const std::string& client_id_, std::vector<TopicId>& topics_,
                 const std::optional<std::vector<TopicId>>& matching_, ClientMetadata& metadata_,
                 SubscriptionState& subscriptions_, Turn& turn_)
      : config{config_},
        catalogue{catalogue_},
        group{group_},
        client_id{client_id_},
        topics{topics_},
        matching{matching_},
        metadata{metadata_},
        subscriptions{subscriptions_},
        turn{turn_} {}
  ~MembershipHost() = default;
};

/// How a join (JoinGroup, then SyncGroup) ended; read by the application thread at its next poll (C-41).
struct JoinResult {
  ErrorCode error = ErrorCode::NONE;
  Assignment assignment;
  bool expected = true;  // false: an error the handler has no case for ends poll with a KafkaException
  friend bool operator==(const JoinResult&, const JoinResult&) = default;
  FIELDS(error, assignment, expected)
};

/// A subscribed topic as the leader knew it when it assigned (MetadataSnapshot; C-40).
struct TopicSnapshot {
  std::int32_t partitions = 0;
  std::vector<std::vector<std::string>> racks{};  // looked at by members with a rack only
  friend bool operator==(const TopicSnapshot&, const TopicSnapshot&) = default;
  FIELDS(partitions, racks)
};
using MetadataSnapshot = IdMap<TopicId, TopicSnapshot>;

/// The heartbeat thread and its three timers (C-41..C-44).
struct HeartbeatThread {
  bool enabled = false;
  Instant heartbeat_due = kNever;
  Instant session_deadline = kNever;
  Instant poll_deadline = kNever;
  Instant tick_base{};        // the thread wakes at tick_base + n * retry.backoff.ms
  std::int32_t failures = 0;  // heartbeats in a row without a good answer
  friend bool operator==(const HeartbeatThread&, const HeartbeatThread&) = default;
  FIELDS(enabled, heartbeat_due, session_deadline, poll_deadline, tick_base, failures)
};

class ClassicMembership {
 public:
  // --- the application thread ---------------------------------------------------------------------------------------
  /// Joins as far as that goes without waiting (ensureActiveGroup with no time). To be called again after each change.
  Upkeep upkeep(MembershipHost& host);
  /// It has to join: its group, its topics or what a leader assigned by have changed.
  bool rejoin_needed_or_pending(const std::vector<TopicId>& topics);
  /// What is known of the topics now: a leader joins again when it is not what it assigned by.
  void see_metadata(const ClientMetadata& metadata, const ConsumerConfig& config, const std::vector<TopicId>& topics);
  /// poll() was called. True: a heartbeat is due, the thread is to run.
  bool on_poll(Instant now, const ConsumerConfig& config);
  /// The heartbeat thread has died of an exception: the next poll throws it, once.
  Thrown take_failure() { return std::exchange(failure_, {}); }
  void on_commit_before_join(ErrorCode error) { commit_result_ = error; }
  /// LeaveGroup, for dynamic members (C-44, C-47): it is not resent when it fails. A static one only forgets who it
  /// was.
  void leave(MembershipHost& host);
  /// Its place is gone: it joins again, `forget_member_id`: as somebody new (C-45).
  void reset(bool forget_member_id);
  /// The same, because the coordinator no longer knows the member or its generation.
  void on_removed(bool forget_member_id, Turn& turn);
  void request_rejoin() { rejoin_needed_ = true; }

  // --- the network --------------------------------------------------------------------------------------------------
  /// An answer to JoinGroup, SyncGroup or Heartbeat, or none (`reply` is null).
  void on_reply(const PendingRequest& request, ErrorCode error, Response* reply, MembershipHost& host);
  /// A pass of the network loop is over: a leader assigns once its metadata is fresh.
  void after_network(MembershipHost& host);
  void on_coordinator_found(Instant now, const ConsumerConfig& config);

  // --- the heartbeat thread -----------------------------------------------------------------------------------------
  /// `held`: another thread has the lock.
  void run_thread(bool held, MembershipHost& host);
  void stop_heartbeats() { heartbeat_.enabled = false; }
  /// kNever: the thread sleeps.
  Instant next_deadline() const;
  /// The first tick of the thread at or after `due`.
  Instant tick_at(Instant due, Instant now, const ConsumerConfig& config) const;
  /// When poll() has to stop waiting for it; kNever: not.
  Instant next_heartbeat(Instant now) const;
  bool is_heartbeat_due(Instant now) const { return state_ == MemberState::stable && now >= heartbeat_.heartbeat_due; }
  void send_heartbeat(MembershipHost& host);
  /// The next heartbeat is due after heartbeat.interval.ms.
  void plan_heartbeat(const ConsumerConfig& config, Turn& turn);

  // --- what it is ---------------------------------------------------------------------------------------------------
  const MemberIdentity& identity() const { return identity_; }
  /// groupMetadata(): who it was when it last took an assignment, also after that has ended.
  const MemberIdentity& group_metadata() const { return group_metadata_; }
  MemberState state() const { return state_; }
  bool rebalancing() const {
    return state_ == MemberState::preparing_rebalance || state_ == MemberState::completing_rebalance;
  }
  /// Never `listener`: that is its consumer's.
  JoinStep step() const {
    if (join_prepare_deadline_ != kNever) return JoinStep::commit;
    if (!join_pending_) return JoinStep::none;
    const bool joined = state_ == MemberState::completing_rebalance || state_ == MemberState::stable;
    return joined ? JoinStep::sync : JoinStep::join;
  }
  /// It has a place and knows of no rebalance.
  bool settled() const { return state_ == MemberState::stable && !rejoin_needed_; }
  /// The request went out before the member became who it is now.
  bool changed_since(const PendingRequest& request) const {
    return request.context.generation != identity_.generation || request.context.member_id != identity_.member_id;
  }

  friend bool operator==(const ClassicMembership&, const ClassicMembership&) = default;
  FIELDS(state_, identity_, protocol_, rejoin_needed_, needs_join_prepare_, prepared_, join_pending_, join_result_,
         join_prepare_deadline_, commit_sent_, commit_result_, leader_, skip_assignment_, group_members_,
         stale_metadata_, assignment_snapshot_, metadata_snapshot_, previous_, previous_generation_, heartbeat_,
         failure_, joined_topics_, group_metadata_, group_topics_, snapshot_version_)

 private:
  bool committed_before_join(MembershipHost& host);
  std::optional<AssignmentChange> give_up_before_join(MembershipHost& host);
  std::optional<AssignmentChange> take_assignment(Assignment assignment, MembershipHost& host);
  void follow_leader(const Assignment& assignment, std::vector<TopicId>& topics);
  void initiate_join(MembershipHost& host);
  void end_join(ErrorCode error, Assignment assignment = {}, bool expected = true);
  void on_join_reply(const PendingRequest& request, ErrorCode error, JoinGroupResponse&& response,
                     MembershipHost& host);
  void joined(JoinGroupResponse&& response, MembershipHost& host);
  void send_sync(std::vector<std::pair<MemberId, Assignment>> assignments, MembershipHost& host);
  void on_sync_reply(const PendingRequest& request, ErrorCode error, SyncGroupResponse&& response,
                     MembershipHost& host);
  void on_heartbeat_reply(const PendingRequest& request, ErrorCode error, MembershipHost& host);
  void enable_heartbeats(const ConsumerConfig& config, Turn& turn);
  bool heartbeat_step(MembershipHost& host);

  MemberState state_ = MemberState::unjoined;
  MemberIdentity identity_;
  std::string protocol_;  // the group's assignor
  bool rejoin_needed_ = true;
  bool needs_join_prepare_ = true;
  bool prepared_ = false;      // partitions are given up, JoinGroup comes next
  bool join_pending_ = false;  // a join was begun and its result not read yet (joinFuture)
  std::optional<JoinResult> join_result_;
  Instant join_prepare_deadline_ = kNever;  // kNever: no preparation is under way
  bool commit_sent_ = false;                // autoCommitOffsetRequestFuture exists
  std::optional<ErrorCode> commit_result_;
  bool leader_ = false;
  bool skip_assignment_ = false;                          // the group's assignment stands (KIP-814)
  std::vector<JoinGroupResponse::Member> group_members_;  // a leader waiting for metadata before it assigns
  std::int64_t stale_metadata_ = -1;                      // version that must be passed before
  std::optional<MetadataSnapshot> assignment_snapshot_;
  MetadataSnapshot metadata_snapshot_;
  Assignment previous_;  // what the sticky assignor gave it last, and when
  Generation previous_generation_;
  HeartbeatThread heartbeat_;
  Thrown failure_;
  std::optional<std::vector<TopicId>> joined_topics_;  // its subscription when it last joined
  MemberIdentity group_metadata_;
  std::set<TopicId> group_topics_;      // a leader watches what the whole group subscribes to
  std::int64_t snapshot_version_ = -1;  // of the metadata in metadata_snapshot_
};

}  // namespace kafkasim::core::consumer
