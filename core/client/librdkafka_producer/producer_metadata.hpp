// What librdkafka's producer knows of the cluster, and when it asks again (L-3, L-16, L-23, L-24).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/client/client_metadata.hpp"
#include "core/network/network_client.hpp"

namespace kafkasim::core::librdkafka {

/// Unlike ClientMetadata, it keeps the leaders while no broker is reachable, and a refresh delays no other request.
/// Its owner calls serve() in every pass and wakes at next_deadline().
class ProducerMetadata {
 public:
  using Leader = ClientMetadata::Leader;

  ProducerMetadata(const ProducerConfig& config, std::vector<NodeId> bootstrap);

  /// The producer uses this topic from now on. The first call for a topic causes a refresh.
  void add_topic(TopicId topic, Instant now);
  /// Forgets the partitions of the topic until a response has them again.
  void deny(TopicId topic, Instant now);
  /// Causes one refresh.
  void request_update() { wanted_ = true; }
  /// A leader has rejected a batch or is gone. Refreshes now, and then with a backoff while a leader is missing.
  void query_leaders(Instant now);

  /// Sends a Metadata request if one is due, and connects to some broker if there is no connection.
  void serve(NetworkClient& network, Turn& turn);
  Instant next_deadline(const NetworkClient& network, Instant now) const;
  /// The connected broker that takes a request which any broker can answer: the one that was used last.
  std::optional<NodeId> usable_broker(const NetworkClient& network, Turn& turn) const;

  /// Notes LeaderLearned for each change. Closes and returns the connections to brokers that the response omits.
  std::vector<Disconnection> on_response(NodeId from, const MetadataResponse& response, NetworkClient& network,
                                         Turn& turn);
  void on_disconnected(const Disconnection& lost);
  /// Takes the leader that a produce response names (KIP-951). Returns whether it is newer than the known one.
  bool apply_hint(TopicPartition tp, const CurrentLeader& hint, Turn& turn);

  Leader leader(TopicPartition tp) const;
  /// 0 while the topic is unknown.
  std::int32_t partition_count(TopicId topic) const;
  /// Whether brokers still denied the topic after topic.metadata.propagation.max.ms, or it is unauthorized.
  bool is_missing(TopicId topic) const;
  /// Whether the last response had TOPIC_AUTHORIZATION_FAILED for the topic.
  bool is_unauthorized(TopicId topic) const;
  /// Whether a topic is unknown or a partition has no leader.
  bool incomplete() const { return incomplete_; }

  struct Topic {
    Instant since{};  // when the producer first used the topic, or learned that it exists
    bool missing = false;
    bool unauthorized = false;
    std::vector<Leader> leaders{};  // by partition
    std::int32_t incarnation = 0;
    friend bool operator==(const Topic&, const Topic&) = default;
    FIELDS(since, missing, unauthorized, leaders, incarnation)
  };
  friend bool operator==(const ProducerMetadata&, const ProducerMetadata&) = default;
  FIELDS(config_, propagation_max_, bootstrap_, brokers_, failed_, asked_, topics_, wanted_, leader_rejected_,
         incomplete_, refresh_at_, query_at_, query_interval_, connect_at_)

 private:
  std::vector<NodeId> candidates() const;
  bool has_connection(const NetworkClient& network) const;
  void connect_to_any(NetworkClient& network, Turn& turn);
  void run_leader_query(Turn& turn);
  void learn(TopicPartition tp, Leader seen, Turn& turn);
  void check_leaders(Turn& turn);

  ClientConfig config_;
  Duration propagation_max_{};
  std::vector<NodeId> bootstrap_;  // see bootstrap_node()
  std::vector<NodeId> brokers_;    // of the last response, sorted
  std::set<NodeId> failed_;        // nodes whose connection has failed since the last response
  std::set<NodeId> asked_;         // nodes with a Metadata request in flight
  IdMap<TopicId, Topic> topics_;
  bool wanted_ = true;
  bool leader_rejected_ = false;  // since the last response
  bool incomplete_ = false;
  Instant refresh_at_ = Instant::min();  // the next periodic refresh
  Instant query_at_ = kNever;            // the next leader query
  Duration query_interval_{};
  Instant connect_at_ = Instant::min();  // connect_to_any() tries no other broker before
};

}  // namespace kafkasim::core::librdkafka
