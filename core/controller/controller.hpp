// A KRaft controller: one process, one metadata log, one event loop.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/special_members.hpp"
#include "core/base/time.hpp"
#include "core/controller/broker_registry.hpp"
#include "core/controller/election.hpp"
#include "core/controller/metadata_log.hpp"
#include "core/controller/partition_changes.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/raft/voter_state.hpp"

namespace kafkasim::core {

class Voter;

/// The single controller of a cluster, or one of a quorum. A copyable value; its host calls the entry points below.
///
/// Every request is handled at once against the newest state, uncommitted records included; its reply waits until
/// everything that state rests on is committed (R3.7, R3.8). The first record of a batch starts the linger time.
/// Replies and metadata fetches wait until that time and one fsync are over. Refusals by exception
/// (STALE_BROKER_EPOCH, DUPLICATE_BROKER_REGISTRATION) do not wait.
///
/// In a quorum, a record is committed when a majority of the voters has it. Only the leader is active. The others
/// replay the committed records, and answer all requests except those of Raft with NOT_CONTROLLER.
class Controller {
 public:
  SPECIAL_MEMBERS(Controller);

  /// A controller that never ran: call form() before on_start(). `elr_enabled`: eligible.leader.replicas.version >= 1
  /// (R3.28). `commit_delay` > 0: the time that the disk takes for one write.
  Controller(NodeId id, const BrokerConfig& config, CataloguePtr catalogue, bool elr_enabled, Duration commit_delay);

  /// A restarted controller: the committed log is what the disk kept; sessions of unfenced brokers start afresh at
  /// on_start(), those of fenced ones are forgotten (R3.9, S-31).
  Controller(NodeId id, const BrokerConfig& config, CataloguePtr catalogue, bool elr_enabled, Duration commit_delay,
             DurableMetadata disk);

  /// Makes this controller one of `voters`, which include it. Call it directly after either constructor. With one
  /// voter, it does nothing. form() makes the first voter the leader of kFirstQuorumEpoch; call it on each voter.
  void join_quorum(const std::vector<NodeId>& voters);
  /// In a quorum, the host calls this before each step, with the highest committed end that any controller has had.
  /// A new leader then does not repeat the notes of the records that its predecessor committed. It affects only notes.
  void set_reported_end(std::int64_t end) { reported_end_ = end; }

  /// The time that the disk takes for one write from now on. It must be positive.
  void set_commit_delay(Duration delay);

  /// Set-up for time 0: `initial` is committed and known to every broker in it, and this controller has been active for
  /// long, so that on_start() draws the phases of its periodic tasks (Choice::timer_phase, below the period, for
  /// stale-broker check, preferred-leader round and unclean sweep, in this order). Unfenced brokers were heard of
  /// `now`; assume_contact() says better.
  void form(MetadataImage initial, std::int64_t next_producer_id, Instant now);
  /// After form(): the broker's last heartbeat arrived at `at` (<= now). For a broker whose next heartbeat is due at T
  /// that is T - broker.heartbeat.interval.ms.
  void assume_contact(BrokerId broker, Instant at);

  void on_start(Turn& turn);
  void on_request(RequestToken from, Request&& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  /// SIGTERM: Terminate at once. Uncommitted records are lost as in a crash; nobody was told of them.
  /// Until the process is gone, it ignores its timers and closes each connection that brings a request.
  /// The leader of a quorum resigns first, and terminates when it knows its successor, or after 5 s.
  void on_shutdown(Turn& turn);

  // Only a voter of a quorum opens connections.
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);

  /// Whether a timer or a channel is a controller's. A broker in the same process uses none of them.
  static bool owns(TimerKey key);
  static bool owns(ChannelId channel);

  /// What survives the process, whatever ended it. This object is of no use afterwards.
  DurableMetadata take_disk() &&;

  /// The committed truth: what brokers can learn. In a quorum, it ends at this voter's high watermark.
  const MetadataImage& image() const { return log_.committed(); }
  bool active() const { return active_; }
  NodeId id() const { return id_; }
  bool in_quorum() const { return static_cast<bool>(voter_); }
  /// The role, and the epoch with its leader. A single controller is the leader of kFirstQuorumEpoch.
  QuorumRole role() const;
  ElectionState election() const;
  /// The same, with the state of the log.
  VoterStatus status() const;

  FIELDS(id_, config_, rules_, commit_delay_, active_, formed_, balance_scheduled_, log_, linger_end_, sessions_,
         registry_, replies_, fetches_, voter_, reported_end_)
  NOT_STATE(catalogue_)
  friend bool operator==(const Controller& a, const Controller& b) { return a.equals(b); }

 private:
  struct PendingReply {
    std::int64_t end = 0;  // sent once the log is committed up to here
    RequestToken to;
    Response response;
    friend bool operator==(const PendingReply&, const PendingReply&) = default;
    FIELDS(end, to, response)
  };
  struct ParkedFetch {
    RequestToken from;
    std::int64_t offset = 0;
    Instant deadline;
    friend bool operator==(const ParkedFetch&, const ParkedFetch&) = default;
    FIELDS(from, offset, deadline)
  };

  // controller_requests.cpp
  void on_registration(RequestToken from, const BrokerRegistrationRequest& request, Turn& turn);
  void on_heartbeat(RequestToken from, const BrokerHeartbeatRequest& request, Turn& turn);
  void on_alter_partition(RequestToken from, const AlterPartitionRequest& request, Turn& turn);
  void on_allocate_producer_ids(RequestToken from, const AllocateProducerIdsRequest& request, Turn& turn);
  bool current_epoch(BrokerId broker, BrokerEpoch epoch) const;

  // admin_requests.cpp: an operator's
  void on_elect_leaders(RequestToken from, const ElectLeadersRequest& request, Turn& turn);
  void on_create_topic(RequestToken from, const CreateTopicsRequest& request, Turn& turn);
  void on_create_partitions(RequestToken from, const CreatePartitionsRequest& request, Turn& turn);
  void on_reassign(RequestToken from, const AlterPartitionReassignmentsRequest& request, Turn& turn);
  void on_delete_topic(RequestToken from, const DeleteTopicsRequest& request, Turn& turn);
  void on_unregister_broker(RequestToken from, const UnregisterBrokerRequest& request, Turn& turn);
  void on_alter_config(RequestToken from, const IncrementalAlterConfigsRequest& request, Turn& turn);

  // metadata_version.cpp
  void on_update_features(RequestToken from, const UpdateFeaturesRequest& request, Turn& turn);
  /// Responds with UNSUPPORTED_VERSION and returns true if the broker is older than metadata.version.
  bool rejects_version(RequestToken from, const BrokerRegistrationRequest& request, Turn& turn) const;
  /// Ends the process if it is older than the metadata.version that it has replayed.
  void halt_if_too_old(Turn& turn) const;

  // controller_quorum.cpp
  /// False if the request is for the active controller, and this controller is active.
  bool answered_as_voter(RequestToken from, const Request& request, Turn& turn);
  /// Called after each step of the voter. It replays the committed records, and takes or gives up the active role.
  void follow_voter(Turn& turn);
  void replay_committed(Turn& turn);
  void deactivate(Turn& turn);

  // controller.cpp
  bool equals(const Controller& other) const;
  void activate(Turn& turn);
  void send_committed_replies(Turn& turn);
  void load_brokers();
  void append(Write&& write, Turn& turn, Decided decided = {});
  void reply_when_committed(RequestToken to, Response&& response, Turn& turn);
  void begin_commit(Turn& turn);
  void finish_commit(Turn& turn);
  void note_commit(const MetadataRecord& record, Clean clean, const Decided& decided, Turn& turn) const;
  void on_metadata_fetch(RequestToken from, const MetadataFetchRequest& request, Turn& turn);
  void answer_fetch(RequestToken to, std::int64_t offset, Turn& turn) const;
  void expire_fetches(Turn& turn);
  void arm_fetch_timer(Turn& turn) const;
  void check_sessions(Turn& turn);
  void balance_leaders(Turn& turn);
  void schedule_leader_balance(const PartitionRegistration& partition, Turn& turn);
  void restart_leader_balance(Turn& turn);
  void sweep_unclean(Turn& turn);

  NodeId id_;
  CataloguePtr catalogue_;
  BrokerConfig config_;
  ElectionRules rules_;
  Duration commit_delay_{};

  bool active_ = false;
  bool formed_ = false;
  bool balance_scheduled_ = false;  // only before 4.0
  MetadataLog log_;
  Instant linger_end_ = kNever;  // when brokers learn of the open batch; never: there is none
  SessionTracker sessions_;
  BrokerRegistry registry_;
  std::vector<PendingReply> replies_;  // by `end`
  std::vector<ParkedFetch> fetches_;   // in order of arrival
  Boxed<Voter> voter_;                 // empty for a single controller
  std::int64_t reported_end_ = 0;
};

}  // namespace kafkasim::core
