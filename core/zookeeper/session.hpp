// A broker's ZooKeeper client: its connection, its session, its watches and its queue of operations.
#pragma once

#include <boost/container/deque.hpp>
#include <cstdint>
#include <vector>

#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// It uses two channels to one server, because a ping waits at the server while operations go on. It performs the
/// operations in order, and repeats the current one after each reconnection. It learns that its session has expired
/// only from a server, and then creates a new one (ZK-4).
class ZooKeeperSession {
 public:
  /// The part of the broker that gets the result of an operation.
  enum class Owner : std::uint8_t { nobody, registration, election, controller, isr, settings, producer_ids, shutdown };
  struct Operation {
    Owner owner = Owner::nobody;
    ZooKeeperOperationRequest request;
    std::int32_t attempts = 0;
    friend bool operator==(const Operation&, const Operation&) = default;
    FIELDS(owner, request, attempts)
  };
  /// What a response to a ping has shown.
  enum class News : std::uint8_t { nothing, nodes_changed, expired };

  ZooKeeperSession() = default;
  ZooKeeperSession(BrokerId broker, Duration timeout, std::vector<NodeId> servers);

  /// For a broker of time 0, which has a session already. Call it before start().
  void form(WatchedNodes nodes);
  void start(Turn& turn);
  /// Closes the connection without ending the session.
  void stop(Turn& turn);

  void submit(Owner owner, ZooKeeperOperationRequest request, Turn& turn);
  /// Puts an operation before all others. Call it only after News::expired.
  void submit_first(Owner owner, ZooKeeperOperationRequest request);
  /// The operations of this owner are not sent, or not repeated.
  void discard(Owner owner);

  void on_connected(Turn& turn);
  void on_disconnected(Turn& turn);
  void on_timer(Turn& turn);
  News on_ping_response(ZooKeeperPingResponse&& response, Turn& turn);
  /// Returns the completed operation.
  Operation on_operation_response(Turn& turn);

  /// The watched znodes, as of the last response.
  const WatchedNodes& nodes() const { return nodes_; }
  bool has_session() const { return id_.known(); }
  /// Whether the last connection that had a session is lost.
  bool disconnected() const { return disconnected_; }
  NodeId server() const { return servers_[server_index_]; }

  friend bool operator==(const ZooKeeperSession&, const ZooKeeperSession&) = default;
  FIELDS(broker_, timeout_, servers_, server_index_, attempts_, id_, phase_, open_channels_, deadline_,
         operation_deadline_, ping_interval_, disconnected_, nodes_, operations_, next_correlation_)

 private:
  enum class Phase : std::uint8_t { idle, connecting, connected };

  void connect(Turn& turn);
  void disconnect(Turn& turn);
  void reconnect_later(Turn& turn);
  void ping(Duration max_wait, Turn& turn);
  void send_operation(Turn& turn);
  void send(ChannelId channel, Request&& request, Turn& turn);
  void arm(Turn& turn) const;
  Duration read_timeout() const { return 2 * timeout_ / 3; }

  BrokerId broker_;
  Duration timeout_{};
  std::vector<NodeId> servers_;
  std::size_t server_index_ = 0;
  std::size_t attempts_ = 0;  // since the last connection
  SessionId id_;
  Phase phase_ = Phase::idle;
  std::int32_t open_channels_ = 0;
  Instant deadline_ = kNever;            // of the backoff, of the attempt to connect, or of the ping
  Instant operation_deadline_ = kNever;  // never: no operation is in flight
  Duration ping_interval_{};             // of the next ping
  bool disconnected_ = false;
  WatchedNodes nodes_;
  boost::container::deque<Operation> operations_;
  Correlation next_correlation_ = 0;
};

}  // namespace kafkasim::core
