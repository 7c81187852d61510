// Sends a broker's own requests to other brokers or to itself (Kafka's InterBrokerSendThread).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/network/network_client.hpp"

namespace kafkasim::core {

/// Keeps one connection to each broker with one request in flight; further requests wait in order. The owner identifies
/// requests by tags. It gets the tags of failed requests back and decides where to retry them.
class BrokerSender {
 public:
  BrokerSender() = default;
  /// The sender numbers its channels from `base`. The owner must call on_timer() when `timer` expires.
  BrokerSender(ChannelId base, TimerKey timer);

  /// Queues the request, and sends it as soon as the connection is ready and free.
  void submit(NodeId to, Request request, std::int64_t tag, Turn& turn);

  /// Whether this is one of the sender's connections. The owner passes only their events to the functions below.
  bool owns(ChannelId channel) const { return client_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn);
  // These two return the tags of the requests that failed with a connection, whether in flight or still queued.
  std::vector<std::int64_t> on_disconnected(ChannelId channel, bool refused, Turn& turn);
  std::vector<std::int64_t> on_timer(Turn& turn);
  /// Returns the tag of the request, or nothing if the response matches no request in flight.
  std::optional<std::int64_t> on_response(ChannelId channel, Correlation correlation, Turn& turn);

  friend bool operator==(const BrokerSender&, const BrokerSender&) = default;
  FIELDS(timer_, client_, unsent_, armed_)

 private:
  struct Unsent {
    Request request;
    std::int64_t tag = 0;
    friend bool operator==(const Unsent&, const Unsent&) = default;
    FIELDS(request, tag)
  };
  void send_queued(NodeId node, Turn& turn);
  void fail_requests(const Disconnection& lost, std::vector<std::int64_t>& tags);
  void arm(Turn& turn);

  TimerKey timer_;
  NetworkClient client_;
  IdMap<NodeId, std::deque<Unsent>> unsent_;
  Instant armed_ = kNever;  // the time that the timer is set to
};

}  // namespace kafkasim::core
