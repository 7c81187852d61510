// Connections of one client to many nodes: states, reconnect back-off (P-33), requests in flight (P-32), time-outs
// (P-29).
#pragma once

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/network/exponential_backoff.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// A request that was written and not answered yet.
struct InFlight {
  Correlation correlation = 0;
  std::int32_t api = 0;  // index of the alternative of Request: api_name(api)
  std::int64_t tag = 0;  // the owner's own number for it
  NodeId node;
  Instant sent{};
  Duration timeout{};
  std::int64_t bytes = 0;
  bool answered = true;  // false: it has no reply and is over when it is written (acks=0, P-35)

  template <class Message>
  bool is() const {
    return api == kApi<Message>;
  }
  friend bool operator==(const InFlight&, const InFlight&) = default;
  FIELDS(correlation, api, tag, node, sent, timeout, bytes, answered)
};

/// checking: the connection stands and its API versions are asked for; nothing else is sent before the answer.
enum class ConnectionState : std::uint8_t { disconnected, connecting, checking, connected };

/// Why a connection ended.
enum class LossReason : std::uint8_t {
  closed_by_peer,     // reset or closed: NETWORK_EXCEPTION for what was in flight
  refused,            // never established
  setup_timed_out,    // we gave up connecting (socket.connection.setup.timeout.ms)
  request_timed_out,  // we closed it: a request ran out of time: REQUEST_TIMED_OUT for all in flight (P-29)
  idle,               // we closed it: connections.max.idle.ms
};

/// A connection ended; its requests in flight, oldest first, will never be answered.
struct Disconnection {
  NodeId node;
  LossReason reason = LossReason::closed_by_peer;
  std::vector<InFlight> aborted;

  /// The error Kafka's clients report for the aborted requests.
  ErrorCode error() const {
    return reason == LossReason::request_timed_out ? ErrorCode::REQUEST_TIMED_OUT : ErrorCode::NETWORK_EXCEPTION;
  }
};

/// A bootstrap server as Java's client sees it: a node of its own (ids -1, -2, ...) that happens to sit at a broker's
/// address. Once the brokers themselves are known its connection is never used again: not for the next refresh either.
inline constexpr std::int32_t kBootstrapOffset = 5'000;
constexpr NodeId bootstrap_node(NodeId broker) { return NodeId{broker.value() + kBootstrapOffset}; }
/// The machine behind a node, bootstrap or not.
constexpr NodeId peer_of(NodeId node) {
  return node.value() >= kBootstrapOffset ? NodeId{node.value() - kBootstrapOffset} : node;
}

/// Value; one per client of a process. It sets no timer: its owner wakes at `next_deadline()` (or later, see there)
/// and calls `on_tick`. Nodes are addressed by channel `base + node id`, so clients of one process coexist when
/// their bases differ by kChannelSpan.
class NetworkClient {
 public:
  /// Channels [base, base + kChannelSpan) belong to one client.
  static constexpr ChannelId kChannelSpan = 10'000;

  /// api_versions: nothing is sent on a new connection before the peer said which versions it speaks. A follower's
  /// fetcher knows them (discoverBrokerVersions = false).
  enum class Greeting : std::uint8_t { api_versions, none };

  NetworkClient() = default;
  NetworkClient(ChannelId base, const ClientConfig& config, std::int32_t max_in_flight,
                Greeting greeting = Greeting::api_versions);

  // --- sending ------------------------------------------------------------------------------------------------
  /// True: a request may be sent to the node now. False: not yet; a connection is begun if there is none and the
  /// reconnect back-off is over (P-33).
  bool ready(NodeId node, Turn& turn) {
    const Connection* const known = find(node);
    if (known != nullptr && known->state != ConnectionState::disconnected) return takes(*known);
    try_to_connect(node, turn);
    return false;
  }
  /// The next ready() may connect at once.
  void end_backoff(NodeId node) {
    if (Connection* const known = find(node)) known->backoff = {};
  }
  /// As ready(), without connecting.
  bool can_send(NodeId node) const;
  /// Writes a request. can_send(node) must hold. Counted as in flight until on_response (or on_written, if it is not
  /// `answered`), a disconnection or `timeout`. The next one can be sent when all of it is in the socket.
  Correlation send(NodeId node, Request request, Duration timeout, std::int64_t tag, Turn& turn, bool answered = true) {
    return write(node, std::move(request), request.index(), timeout, tag, turn, answered);
  }
  /// The same of those that there are many of: they become a Request where they leave.
  template <class Message>
  requires std::same_as<Message, ProduceRequest> || std::same_as<Message, FetchRequest> Correlation
  send(NodeId node, Message&& request, Duration timeout, std::int64_t tag, Turn& turn, bool answered = true) {
    return write(node, std::forward<Message>(request), kApi<Message>, timeout, tag, turn, answered);
  }
  /// Closes the connection from our side; returns what was in flight. Nothing happens when there is none.
  std::optional<Disconnection> close(NodeId node, Turn& turn);
  /// Closes the connections to all nodes but `brokers`, which is sorted, and forgets their backoff. librdkafka does
  /// this with each metadata response (L-16).
  std::vector<Disconnection> forget_all_except(const std::vector<NodeId>& brokers, Turn& turn);
  /// The client ends: closes every connection, drops what is in flight.
  void close_all(Turn& turn);

  // --- what the host reports ------------------------------------------------------------------------------------
  bool owns(ChannelId channel) const { return channel >= base_ && channel < base_ + kChannelSpan; }
  NodeId node_of(ChannelId channel) const { return NodeId{channel - base_}; }
  ChannelId channel(NodeId node) const { return base_ + node.value(); }
  /// The API versions are asked for: send() follows their answer.
  void on_connected(ChannelId channel, Turn& turn);
  /// Notes ConnectionLost.
  Disconnection on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// The request this reply answers: always the oldest in flight of that channel. None: it told the API versions, and
  /// the connection may be used now.
  std::optional<InFlight> on_response(ChannelId channel, Correlation correlation, Turn& turn);
  /// KIP-219: a response names a throttle time. Nothing is sent on the channel until this is called with the time 0.
  /// The timeouts of the requests in flight are extended by the time. librdkafka does not implement this.
  void on_throttle(ChannelId channel, Duration time, Turn& turn);
  /// All of that request is in the socket. Returns it if that was all there is to it.
  std::optional<InFlight> on_written(ChannelId channel, Correlation correlation);
  /// Expired requests, set-ups and idle connections, by node: the connections are closed here. Notes ConnectionLost.
  std::vector<Disconnection> on_tick(Turn& turn) {
    return turn.now < rests_until() ? std::vector<Disconnection>{} : look_for_expired(turn);
  }
  /// The same of one connection.
  std::optional<Disconnection> on_tick(ChannelId channel, Turn& turn);
  /// The earliest instant at which on_tick would find something. Kafka's Java client does not always wake then:
  /// its thread sleeps up to request.timeout.ms when nothing else happens (S-42); that is its owner's decision.
  /// What is not before `horizon` may be told as kNever.
  Instant next_deadline(Instant horizon = kNever) const {
    return rests_until() >= horizon ? kNever : find_deadline(horizon);
  }
  /// Until then on_tick finds nothing, whatever is answered meanwhile; it may well be later.
  Instant rests_until() const { return std::min(not_before_.connections, not_before_.requests); }
  /// As next_deadline, without the expiry of requests: what the Java client does wake for.
  Instant next_connection_deadline(Instant horizon = kNever) const {
    return not_before_.connections >= horizon ? kNever : find_connection_deadline();
  }

  // --- questions --------------------------------------------------------------------------------------------------
  ConnectionState state(NodeId node) const;
  /// When the attempt began. The connection must be in the state `connecting`.
  Instant last_attempt(NodeId node) const { return find(node)->last_attempt; }
  bool connected(NodeId node) const { return state(node) == ConnectionState::connected; }
  /// When ready() may connect again; kNever while connecting or connected.
  Instant may_connect_at(NodeId node, Instant now) const;
  std::int32_t in_flight(NodeId node) const;
  std::int32_t in_flight() const;
  /// The node with the fewest requests in flight among those that can take one; else one that is connecting; else
  /// one that may be connected, the one tried longest ago first. None: all are full or backing off.
  /// Ties are cut by Choice::least_loaded_node (one draw).
  std::optional<NodeId> least_loaded(const std::vector<NodeId>& nodes, Turn& turn) const;

  friend bool operator==(const NetworkClient&, const NetworkClient&) = default;
  struct Connection {
    ConnectionState state = ConnectionState::disconnected;
    Instant last_attempt = Instant::min();  // last connect or disconnect
    Duration backoff{};                     // after last_attempt, while disconnected
    std::int32_t failed_attempts = 0;
    Instant setup_deadline = kNever;  // while connecting, and of the question while checking
    std::int32_t failed_setups = 0;
    Instant last_active{};           // last write or read, while connected
    RingBuffer<InFlight> in_flight;  // oldest first
    std::int64_t unread = 0;         // bytes written that the peer may not have read yet
    bool writing = false;            // the last request is not known to be in the socket as a whole
    bool throttled = false;          // see on_throttle()
    std::int64_t in_flight_bytes = 0;
    Duration next_backoff{};  // librdkafka: before its jitter

    friend bool operator==(const Connection&, const Connection&) = default;
    FIELDS(state, last_attempt, backoff, failed_attempts, setup_deadline, failed_setups, last_active, in_flight, unread,
           writing, throttled, in_flight_bytes, next_backoff)
  };
  /// Every node that it has tried to connect to.
  const DenseMap<NodeId, Connection>& connections() const { return connections_; }
  FIELDS(base_, max_in_flight_, reconnect_, greeting_, setup_, max_idle_, request_timeout_, send_buffer_,
         next_correlation_, connections_, kind_)
  NOT_STATE(not_before_)  // a bound on deadlines

 private:
  template <class Message>
  Correlation write(NodeId node, Message&& request, std::size_t api, Duration timeout, std::int64_t tag, Turn& turn,
                    bool answered);
  // There are few: looking at each is the fastest.
  Connection* find(NodeId node) {
    auto* const found = connections_.find(node);
    return found == connections_.end() ? nullptr : &found->second;
  }
  const Connection* find(NodeId node) const { return const_cast<NetworkClient*>(this)->find(node); }
  Connection& at(ChannelId channel);
  bool takes(const Connection& connection) const {
    return connection.state == ConnectionState::connected && !connection.writing && !connection.throttled &&
           std::ssize(connection.in_flight) < max_in_flight_;
  }
  static bool preparing(const Connection& connection) {
    return connection.state == ConnectionState::connecting || connection.state == ConnectionState::checking;
  }
  bool may_connect(const Connection& connection, Instant now) const;
  void try_to_connect(NodeId node, Turn& turn);
  void extend_librdkafka_backoff(Connection& connection, Turn& turn) const;
  void open_for_requests(Connection& connection, Instant now);
  Disconnection lose(NodeId node, Connection& connection, LossReason reason, Turn& turn);
  std::optional<LossReason> expired(const Connection& connection, Instant now) const;
  std::vector<Disconnection> look_for_expired(Turn& turn);
  Instant find_deadline(Instant horizon) const;
  Instant find_connection_deadline() const;
  Instant exact_connection_deadline() const;
  Instant exact_request_deadline() const;
  /// No state: nothing is due before these instants, so nobody need look. They fall when a deadline is set and rise
  /// when all are looked at.
  struct NotBefore {
    Instant connections = kNever;
    Instant requests = kNever;
    friend bool operator==(const NotBefore&, const NotBefore&) { return true; }
  };

  ChannelId base_ = 0;
  std::int32_t max_in_flight_ = 5;
  Greeting greeting_ = Greeting::api_versions;
  ClientKind kind_ = ClientKind::java;
  ExponentialBackoff reconnect_;
  ExponentialBackoff setup_;
  Duration max_idle_{};
  Duration request_timeout_{};
  std::int64_t send_buffer_ = 0;
  Correlation next_correlation_ = 0;
  DenseMap<NodeId, Connection> connections_;
  mutable NotBefore not_before_;
};

}  // namespace kafkasim::core
