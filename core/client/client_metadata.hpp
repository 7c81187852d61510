// What a client believes of the cluster: brokers, leaders and their epochs; when it asks again (P-45..P-49).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/small_vector.hpp"
#include "core/network/network_client.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// Value; one per producer or consumer. Its owner
///  - calls `maybe_update` at the start of every pass of its network loop and wakes at `next_deadline`;
///  - hands it every MetadataResponse (`on_response`), every aborted or failed Metadata request (`on_failure`) and
///    every disconnection (`on_disconnected`).
class ClientMetadata {
 public:
  struct Leader {
    BrokerId id;  // unknown: leaderless, or never heard of
    LeaderEpoch epoch;
    friend bool operator==(const Leader&, const Leader&) = default;
    FIELDS(id, epoch)
  };

  ClientMetadata() = default;
  ClientMetadata(const ClientConfig& config, std::vector<NodeId> bootstrap);

  // --- triggers (P-45) --------------------------------------------------------------------------------------------
  /// The client now uses this topic: a refresh is due at once when it is new to us.
  void add_topic(TopicId topic);
  /// What it wants to know of has changed, though it may know it all: a refresh is due at once
  /// (Metadata.requestUpdateForNewTopics).
  void ask_at_once();
  /// The client subscribes by pattern: it asks for all topics and keeps these, as far as they are there. A refresh is
  /// due at once.
  void add_matching(const std::vector<TopicId>& topics);
  /// The bootstrap servers count among nodes() until the next response.
  void add_bootstrap_servers();
  /// The client now looks at replicas and their racks: a refresh is due at once when it did not before.
  void want_racks();
  /// The client keeps MetadataResponse::shared_partitions until a leader changes, and reports no LeaderLearned for that
  /// first list. available() and led_by() do not work then, so only a consumer may call it.
  void accept_shared() { accepts_shared_ = true; }
  /// Something was stale (an "M" error of P-34, an unknown leader): a refresh is due as soon as the back-off allows.
  /// `afresh`: earlier replies that brought nothing new do not lengthen it.
  void request_update(bool afresh = false) {
    update_requested_ = true;
    if (afresh) no_progress_ = 0;
  }
  /// A connection ended or could not be made. While a refresh is due that counts as its failure, as if it had been
  /// sent.
  void on_disconnected(const Disconnection& lost, Turn& turn);

  // --- refreshing ---------------------------------------------------------------------------------------------------
  /// Sends a full Metadata request to the least loaded node, or begins to connect to it, when one is due and none is
  /// in flight. `tag` names the request. True: one was sent.
  bool maybe_update(NetworkClient& network, std::int64_t tag, Turn& turn) {
    return due(turn) && update(network, tag, turn);
  }
  /// Without an answer for metadata.recovery.rebootstrap.trigger.ms the client starts anew from its bootstrap servers,
  /// whatever its connections look like (KIP-1102, P-49). Returns those it gave up.
  std::vector<Disconnection> start_over(NetworkClient& network, Turn& turn) {
    return turn.now < start_over_at() ? std::vector<Disconnection>{} : give_up_all(network, turn);
  }
  /// A reply. Notes LeaderLearned for every believed leader or epoch that changed. Older epochs are ignored (P-47). One
  /// without brokers, from a broker that is starting, counts as a failure.
  void on_response(const MetadataResponse& response, Turn& turn);
  /// KIP-951 (P-48): true when the hint is newer than what we believe of a topic we know, and was taken. It brings the
  /// address of a broker that we do not know yet.
  bool apply_hint(TopicPartition tp, const CurrentLeader& hint, Turn& turn);
  /// An epoch that stands beside an offset (updateLastSeenEpochIfNewer): when it is newer than ours, we know no leader
  /// until a refresh names one.
  void raise_epoch(TopicPartition tp, LeaderEpoch seen, Turn& turn);
  /// A refresh is due and not in flight. Java's client sends nothing else meanwhile.
  bool due(Turn& turn) { return !in_flight_ && stale(turn.now) && may_go(turn); }
  /// The back-off is over: one that is asked for now may go (Metadata.timeToAllowUpdate).
  bool may_update(Turn& turn) const { return turn.now >= allowed_at(turn); }
  /// A refresh was asked for, or what is known is too old; in flight or not.
  bool stale(Instant now) const { return now >= wanted_at(); }
  /// Until then neither maybe_update nor start_over does anything, nor draws, as long as no reply comes.
  Instant rests_until() const { return std::min(in_flight_ ? kNever : wanted_at(), start_over_at()); }
  /// When maybe_update has something to do; kNever while a request is in flight.
  Instant next_deadline(const NetworkClient& network, Instant now) const {
    const Instant due = in_flight_ ? kNever : std::max(wanted_at(), look_at_);
    return due > now ? due : next_chance(network, now);
  }

  // --- errors for the application ----------------------------------------------------------------------------------
  /// Keeps a failed authentication or authorization until a call throws it (Metadata.fatalError).
  void report(ErrorCode error) { error_ = error; }
  bool has_error() const { return error_ != ErrorCode::NONE || unauthorized_; }
  /// Returns the reported error once. Otherwise it returns TOPIC_AUTHORIZATION_FAILED once if the last response denied
  /// `topic`, or any topic if `topic` is unknown.
  ErrorCode take_error(TopicId topic = {});
  /// A new send() waits for a new response before it throws TopicAuthorizationException.
  void forget_unauthorized() { unauthorized_.reset(); }

  // --- what is believed ---------------------------------------------------------------------------------------------
  Leader leader(TopicPartition tp) const;
  /// The topic was in a reply and exists.
  bool knows(TopicId topic) const { return partition_counts_.contains(topic); }
  std::int32_t partition_count(TopicId topic) const;
  /// A replica of the partition that is in service, on a broker that is (Cluster.nodeIfOnline). Known after
  /// want_racks() only.
  bool online(TopicPartition tp, BrokerId replica) const;
  /// Of each partition's replicas, by number; empty unless want_racks() was called.
  std::vector<std::vector<std::string>> racks(TopicId topic) const;
  /// Partitions of the topic that have a leader, in number order.
  SmallVector<std::int32_t, 16> available(TopicId topic) const;
  struct Lead {
    BrokerId broker;
    TopicPartition partition;
    friend auto operator<=>(const Lead&, const Lead&) = default;
  };
  /// Partitions this broker is believed to lead, in order. Lasts until a leader changes.
  std::span<const Lead> led_by(BrokerId broker) const;
  /// Brokers of the last reply; before the first and after a rebootstrap (P-49) the bootstrap servers (see
  /// bootstrap_node).
  const std::vector<NodeId>& nodes() const { return nodes_; }
  const std::vector<TopicId>& topics() const { return topics_; }
  /// The topic ids of the last reply.
  const TopicIncarnations& incarnations() const { return incarnations_; }
  /// Counts replies and hints taken: compare to see that something may have changed. Only raise_epoch(), which is a
  /// consumer's, changes a leader besides.
  std::int64_t version() const { return version_; }

  friend bool operator==(const ClientMetadata&, const ClientMetadata&) = default;
  FIELDS(config_, incarnations_, bootstrap_, nodes_, topics_, partition_counts_, leaders_, update_requested_,
         topics_added_, in_flight_, last_success_, last_refresh_, look_at_, tried_at_, trying_since_, failures_,
         no_progress_, version_, wants_racks_, racks_, wants_all_, online_, accepts_shared_, shared_, error_, unauthorized_)
  NOT_STATE(near_)  // what was found lately

 private:
  /// What was found lately. No state: whoever only looks may change it.
  struct Near {
    std::vector<Lead> leads;  // by broker, then partition; empty: to be made anew
    friend bool operator==(const Near&, const Near&) { return true; }
  };
  bool update(NetworkClient& network, std::int64_t tag, Turn& turn);
  std::vector<Disconnection> give_up_all(NetworkClient& network, Turn& turn);
  bool learn(TopicPartition tp, Leader seen, Turn& turn);
  bool keep_shared(const MetadataResponse& response);
  void copy_shared();
  void forget_deleted_topics(const TopicIncarnations& seen, Turn& turn);
  void on_failure(Turn& turn);
  void rebootstrap(Turn& turn);
  Instant start_over_at() const {
    return config_.rebootstrap ? later(trying_since_, config_.rebootstrap_trigger) : kNever;
  }
  /// When it wants to refresh; Instant::min(): at once.
  Instant wanted_at() const {
    const bool at_once = update_requested_ || last_success_ == kNever;
    return at_once ? Instant::min() : later(last_success_, config_.metadata_max_age);
  }
  /// One that is due by itself: is its back-off over?
  bool may_go(Turn& turn);
  void forget_topic(TopicId topic, Turn& turn);
  Instant next_chance(const NetworkClient& network, Instant now) const;
  Instant allowed_at(Turn& turn) const;

  ClientConfig config_;
  std::vector<NodeId> bootstrap_;
  std::vector<NodeId> nodes_;
  std::vector<TopicId> topics_;  // sorted
  TopicIncarnations incarnations_;
  DenseMap<TopicId, std::int32_t> partition_counts_;
  PartitionMap<Leader> leaders_;
  mutable Near near_;
  bool update_requested_ = true;  // nothing is known at the start
  bool topics_added_ = false;     // since the request in flight was written
  bool in_flight_ = false;
  Instant last_success_ = kNever;          // kNever: none yet
  Instant last_refresh_ = Instant::min();  // reply or failure; the back-off counts from here
  Instant look_at_ = Instant::min();       // end of the back-off, as it was drawn when last looked at
  Instant tried_at_ = Instant::min();      // when maybe_update last looked for a node
  Instant trying_since_ = kNever;          // the first time since the last success or start from bootstrap servers
  std::int32_t failures_ = 0;              // in a row
  std::int32_t no_progress_ = 0;           // replies in a row, since the last failure, without a newer epoch (P-46)
  std::int64_t version_ = 0;
  bool wants_racks_ = false;
  PartitionMap<std::vector<std::string>> racks_;
  bool wants_all_ = false;  // topics, for a pattern
  PartitionMap<std::vector<BrokerId>> online_;
  SharedValue<std::vector<TopicId>> unauthorized_;
  ErrorCode error_ = ErrorCode::NONE;
  bool accepts_shared_ = false;
  SharedValue<std::vector<MetadataResponse::Partition>> shared_;  // `leaders_` is empty while this is set
};

}  // namespace kafkasim::core
