// How a broker finds and follows the leader of a quorum of several controllers (R3.1, R3.34).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/channels.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/controller_messages.hpp"

namespace kafkasim::core {

/// Kafka's KafkaRaftClient as an observer. It has one fetch at a time, and sends it to the leader that it knows.
/// If that fetch fails or times out, the next one goes to another voter, whose response names the leader.
/// The observer forgets a leader only when it learns of a higher epoch, even if that leader is dead.
class QuorumObserver {
 public:
  /// `known` has no leader for a broker with an empty disk.
  QuorumObserver(BrokerId id, std::vector<NodeId> voters, LeaderAndEpoch known, const BrokerConfig& config);

  /// Fetches the records from `end` on, until a leader responds. No fetch may be in progress.
  void fetch(std::int64_t end, Duration max_wait, Turn& turn);
  /// Takes news of the leader from the controller in the same process. Old news has no effect.
  void learn(LeaderAndEpoch news, Turn& turn);

  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// True if the response is the leader's and completes the fetch. Otherwise the observer tries again.
  bool on_response(ChannelId channel, Correlation correlation, const MetadataFetchResponse& response, Turn& turn);
  void on_timer(Turn& turn);

  LeaderAndEpoch known() const { return known_; }

  friend bool operator==(const QuorumObserver&, const QuorumObserver&) = default;
  FIELDS(id_, voters_, request_timeout_, retry_backoff_, client_, known_, end_, max_wait_, wanted_, target_, deadline_,
         leader_failed_, not_before_)

 private:
  bool adopt(LeaderAndEpoch news);
  void fail(Turn& turn);
  NodeId select_voter(Turn& turn) const;
  void pursue(Turn& turn);

  BrokerId id_;
  std::vector<NodeId> voters_;
  Duration request_timeout_{};
  Duration retry_backoff_{};
  NetworkClient client_;
  LeaderAndEpoch known_;
  std::int64_t end_ = 0;
  Duration max_wait_{};
  bool wanted_ = false;
  NodeId target_;               // of the current attempt; unknown between two attempts
  Instant deadline_ = kNever;   // of the current attempt, which includes the setup of its connection
  bool leader_failed_ = false;  // the last attempt went to the leader and failed
  Instant not_before_ = kEarliest;  // the earliest time of the next attempt
};

}  // namespace kafkasim::core
