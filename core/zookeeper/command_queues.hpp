// The controller's requests on their way to the brokers (Kafka's ControllerChannelManager).
#pragma once

#include <boost/container/deque.hpp>
#include <set>

#include "core/base/id_map.hpp"
#include "core/network/network_client.hpp"

namespace kafkasim::core {

/// ZK-7. Each broker has its own queue and connection, with one request in flight. A request is repeated until the
/// broker responds or its queue is removed. The controller ignores the content of the response.
class CommandQueues {
 public:
  CommandQueues();

  void send(BrokerId broker, Request&& request, Turn& turn);
  /// Closes the connection to the broker, and discards its requests.
  void remove(BrokerId broker, Turn& turn);
  void close(Turn& turn);

  bool owns(ChannelId channel) const { return client_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Turn& turn);
  void on_timer(Turn& turn);

  friend bool operator==(const CommandQueues&, const CommandQueues&) = default;
  FIELDS(client_, queues_, unconnected_)

 private:
  void advance(BrokerId broker, Turn& turn);
  void arm(Turn& turn) const;

  NetworkClient client_;
  IdMap<BrokerId, boost::container::deque<Request>> queues_;     // none is empty
  std::set<BrokerId> unconnected_;                               // their first request waits for a connection
};

}  // namespace kafkasim::core
