// One voter of the controller quorum, like Kafka's KafkaRaftClient. Followers pull the log from the leader.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/rules.hpp"
#include "core/base/time.hpp"
#include "core/network/network_client.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/raft/replicated_log.hpp"
#include "core/raft/voter_state.hpp"

namespace kafkasim::core {

/// A voter's only timer, and the first of its channels. A broker uses neither (core/broker/channels.hpp).
inline constexpr TimerKey kVoterTimer{TimerKind::quorum};
inline constexpr ChannelId kVoterChannels = 150'000;

/// The network client of KafkaRaftManager.
ClientConfig raft_network_config(const BrokerConfig& broker);

/// Elects a leader, replicates its entries and finds the high watermark (R3.1-R3.7). It does not interpret the entries.
/// Its owner reads the committed ones after each call.
///
/// A write to the disk is durable at once. It takes `flush_time`, and the messages that depend on it wait that long.
class Voter {
 public:
  /// `voters` includes `id`, and has at least two members. Call form() or restore() before on_start().
  Voter(NodeId id, const std::vector<NodeId>& voters, const BrokerConfig& config, Duration flush_time);

  /// The state at time 0: `initial` is committed, and the first voter leads kFirstQuorumEpoch.
  void form(const MetadataImage& initial);
  /// The state after a restart. The records before `committed_end` are known to be committed.
  void restore(VoterDisk disk, std::int64_t committed_end);
  VoterDisk take_disk() &&;
  void set_flush_time(Duration time) { settings_.flush_time = time; }

  void on_start(Turn& turn);
  /// False if the request is not one of Raft.
  bool on_request(RequestToken from, const Request& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_timer(Turn& turn);
  /// A leader resigns. The voter emits Terminate when it knows another leader, or after 5 s (R3.6).
  void on_shutdown(Turn& turn);

  /// Adds an entry to the leader's open batch, and sets its epoch. leads() must hold.
  void append(QuorumEntry entry, Turn& turn);

  /// It is the leader, and has committed an entry of its epoch. Its whole log from earlier epochs is then committed.
  bool leads() const { return role_ == QuorumRole::leader && high_watermark_ > epoch_start_; }
  bool terminated() const { return terminated_; }
  QuorumRole role() const { return role_; }
  const ElectionState& election() const { return election_; }
  const ReplicatedLog& log() const { return log_; }
  std::int64_t high_watermark() const { return high_watermark_; }

  FIELDS(id_, first_voter_, settings_, rules_, role_, election_, log_, high_watermark_, deadline_, disk_busy_until_,
         shutdown_deadline_, terminated_, formed_, client_, peers_, round_, held_replies_, fetched_from_leader_,
         probed_, split_, backing_off_, elections_, epoch_start_, idle_phase_, batch_, batch_due_, fetches_)
  friend bool operator==(const Voter&, const Voter&) = default;

 private:
  struct Settings {
    Duration election_timeout{}, election_backoff_max{}, fetch_timeout{}, request_timeout{}, retry_backoff{};
    Duration linger{}, flush_time{};
    friend bool operator==(const Settings&, const Settings&) = default;
    FIELDS(election_timeout, election_backoff_max, fetch_timeout, request_timeout, retry_backoff, linger, flush_time)
  };
  /// A peer's answer to Vote, BeginQuorumEpoch or EndQuorumEpoch.
  enum class Answer : std::uint8_t { none, accepted, refused };
  /// Another voter. A change of the role resets `answer` and `next_request`.
  struct Peer {
    NodeId id;
    Answer answer = Answer::none;
    Instant next_request = kEarliest;  // not before this
    std::int64_t log_end = -1;  // its last fetch offset at this leader
    bool fetched = false;       // since check-quorum last found a majority
    friend bool operator==(const Peer&, const Peer&) = default;
    FIELDS(id, answer, next_request, log_end, fetched)
  };
  struct HeldReply {
    RequestToken to;
    Response response;
    friend bool operator==(const HeldReply&, const HeldReply&) = default;
    FIELDS(to, response)
  };
  struct WaitingFetch {
    RequestToken from;
    MetadataFetchRequest request;
    Instant deadline;
    friend bool operator==(const WaitingFetch&, const WaitingFetch&) = default;
    FIELDS(from, request, deadline)
  };

  // voter.cpp: the event loop and the connections
  void poll(Turn& turn);
  Instant send_requests(Turn& turn);
  bool has_request_for(const Peer& peer) const;
  Request next_request() const;
  void back_off(Peer& peer, Turn& turn);
  void write_disk(Instant now);
  Peer& peer_with(NodeId id);
  std::int64_t majority() const { return (std::ssize(peers_) + 1) / 2 + 1; }
  LeaderAndEpoch current_leader() const { return {election_.leader, election_.epoch}; }

  // elections.cpp: the roles
  void resume(Turn& turn);
  void enter(QuorumRole role, ElectionState election, Instant deadline, QuorumReason reason, Turn& turn);
  void become_unattached(std::int32_t epoch, QuorumReason reason, Turn& turn);
  void become_follower(LeaderAndEpoch leader, QuorumReason reason, Turn& turn);
  void become_candidate(QuorumReason reason, Turn& turn);
  void become_leader(Turn& turn);
  void resign(QuorumReason reason, Turn& turn);
  void start_election(QuorumReason reason, Turn& turn);
  void lose_election(QuorumReason reason, Turn& turn);
  void on_deadline(Turn& turn);
  void learn(LeaderAndEpoch leader, Turn& turn);
  VoteResponse on_vote(const VoteRequest& request, Turn& turn);
  bool grants(const VoteRequest& request) const;
  void count_vote(Peer& peer, const VoteResponse& response, Turn& turn);
  ErrorCode on_begin_epoch(LeaderAndEpoch leader, Turn& turn);
  ErrorCode on_end_epoch(const EndQuorumEpochRequest& request, Turn& turn);
  std::vector<NodeId> successors() const;
  Instant election_deadline(Turn& turn) const;
  Instant fetch_deadline(Turn& turn) const;
  Instant check_quorum_deadline(Instant now) const;

  // replication.cpp: the log
  void on_fetch(RequestToken from, const MetadataFetchRequest& request, Turn& turn);
  void record_fetch(Peer& peer, std::int64_t offset, Turn& turn);
  void count_for_check_quorum(Peer& peer, Instant now);
  bool has_news(const MetadataFetchRequest& request) const;
  MetadataFetchResponse fetch_response(const MetadataFetchRequest& request) const;
  MetadataFetchResponse fetch_error(ErrorCode error) const;
  Instant answer_fetches(Turn& turn);
  void write_batch();
  void on_fetched(MetadataFetchResponse&& response, Turn& turn);
  MetadataFetchRequest fetch_request() const;

  NodeId id_;
  NodeId first_voter_;
  Settings settings_;
  Rules rules_;

  QuorumRole role_ = QuorumRole::unattached;
  ElectionState election_;
  ReplicatedLog log_;
  std::int64_t high_watermark_ = 0;
  Instant deadline_ = kNever;  // of the role: the fetch timeout, the election timeout or check-quorum
  Instant disk_busy_until_ = kEarliest;
  Instant shutdown_deadline_ = kNever;
  bool terminated_ = false;
  bool formed_ = false;

  NetworkClient client_;
  std::vector<Peer> peers_;
  std::int64_t round_ = 0;               // counts the changes of the role; responses to an earlier round are ignored
  std::vector<HeldReply> held_replies_;  // wait for the disk

  bool fetched_from_leader_ = false;  // follower: it then refuses pre-votes
  NodeId probed_;                     // unattached: the voter that it asks for the leader
  bool split_ = false;                // candidate: a peer has voted for another candidate
  bool backing_off_ = false;          // candidate without pre-vote: it lost, and `deadline_` starts the next election
  std::int32_t elections_ = 0;        // candidate: its elections in a row

  // The leader's state.
  std::int64_t epoch_start_ = -1;   // the offset of its first entry
  Instant idle_phase_{};            // the waiting fetches of voters end together, at multiples of their wait from this
  std::vector<QuorumEntry> batch_;  // appended, but not written yet
  Instant batch_due_ = kNever;
  std::vector<WaitingFetch> fetches_;
};

}  // namespace kafkasim::core
