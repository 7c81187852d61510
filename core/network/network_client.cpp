#include "core/network/network_client.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

constexpr std::int64_t kSystemBuffer = 4 << 20;          // Linux: the most that tcp_wmem grows to by default
constexpr Duration kLibrdkafkaApiVersionsTimeout = 10s;  // api.version.request.timeout.ms

}  // namespace

NetworkClient::NetworkClient(ChannelId base, const ClientConfig& config, std::int32_t max_in_flight, Greeting greeting)
    : base_{base},
      max_in_flight_{max_in_flight},
      greeting_{greeting},
      kind_{config.kind},
      reconnect_{config.reconnect_backoff, config.reconnect_backoff_max},
      setup_{config.socket_connection_setup_timeout, config.socket_connection_setup_timeout_max},
      max_idle_{config.connections_max_idle},
      request_timeout_{config.is_librdkafka() ? kLibrdkafkaApiVersionsTimeout : config.request_timeout},
      send_buffer_{config.send_buffer < 0 ? kSystemBuffer : config.send_buffer} {
  INVARIANT(max_in_flight > 0, "a connection that may carry no request is useless");
}

NetworkClient::Connection& NetworkClient::at(ChannelId channel) {
  Connection* const connection = find(node_of(channel));
  INVARIANT(connection != nullptr, "a channel reports only after it was opened");
  return *connection;
}

bool NetworkClient::may_connect(const Connection& connection, Instant now) const {
  if (connection.state != ConnectionState::disconnected) return false;
  return connection.last_attempt == Instant::min() || now >= connection.last_attempt + connection.backoff;
}

void NetworkClient::try_to_connect(NodeId node, Turn& turn) {
  INVARIANT(node.known(), "a request goes to a known node");
  INVARIANT(node.value() < kChannelSpan, "node ids fit into the channels of one client");
  Connection& connection = connections_[node];
  if (!may_connect(connection, turn.now)) return;
  connection.state = ConnectionState::connecting;
  if (kind_ == ClientKind::librdkafka) extend_librdkafka_backoff(connection, turn);
  connection.last_attempt = turn.now;
  connection.setup_deadline = later(turn.now, setup_.draw(connection.failed_setups, turn));
  not_before_.connections = std::min(not_before_.connections, connection.setup_deadline);
  turn.out.open(channel(node), peer_of(node));
}

/// L-16: the backoff counts from now and doubles. It starts again if the last one ended reconnect.backoff.max.ms ago.
void NetworkClient::extend_librdkafka_backoff(Connection& connection, Turn& turn) const {
  const bool first = connection.last_attempt == Instant::min();
  if (first || later(connection.last_attempt, connection.backoff + reconnect_.max) < turn.now)
    connection.next_backoff = reconnect_.initial;
  const auto per_mille = 750 + static_cast<std::int64_t>(turn.choices.below(Choice::backoff_jitter, 751));
  connection.last_attempt = turn.now;
  // Without a least backoff, a refused connection would be tried again at the same instant.
  connection.backoff = std::max<Duration>(std::min(connection.next_backoff / 1000 * per_mille, reconnect_.max), 1ms);
  connection.next_backoff = std::min(connection.next_backoff * 2, reconnect_.max);
}

bool NetworkClient::can_send(NodeId node) const {
  const Connection* connection = find(node);
  return connection != nullptr && takes(*connection);
}

template <class Message>
Correlation NetworkClient::write(NodeId node, Message&& request, std::size_t api, Duration timeout, std::int64_t tag,
                                 Turn& turn, bool answered) {
  Connection* const known = find(node);
  INVARIANT(known != nullptr, "requests go only to connected nodes");
  Connection& connection = *known;
  INVARIANT(takes(connection), "requests go only to connected nodes below their in-flight limit");
  const std::int64_t bytes = wire_size(request);
  const Correlation correlation = next_correlation_++;
  connection.last_active = turn.now;
  // What the peer has not read may still lie in the socket. Only the host knows how much of it does.
  connection.unread += bytes;
  connection.in_flight_bytes += bytes;
  connection.writing = !answered || connection.unread > send_buffer_;
  turn.out.request(channel(node), correlation, std::forward<Message>(request), bytes,
                   connection.writing ? send_buffer_ : 0);
  connection.in_flight.push_back(
      InFlight{correlation, static_cast<std::int32_t>(api), tag, node, turn.now, timeout, bytes, answered});
  not_before_.requests = std::min(not_before_.requests, later(turn.now, timeout));
  return correlation;
}

template Correlation NetworkClient::write(NodeId, Request&&, std::size_t, Duration, std::int64_t, Turn&, bool);
template Correlation NetworkClient::write(NodeId, ProduceRequest&&, std::size_t, Duration, std::int64_t, Turn&, bool);
template Correlation NetworkClient::write(NodeId, FetchRequest&&, std::size_t, Duration, std::int64_t, Turn&, bool);

/// Book-keeping of any end of a connection (ClusterConnectionStates: back-off from this moment, P-33).
Disconnection NetworkClient::lose(NodeId node, Connection& connection, LossReason reason, Turn& turn) {
  Disconnection lost{node, reason, {connection.in_flight.begin(), connection.in_flight.end()}};
  connection.in_flight.clear();
  const bool attempt_failed = preparing(connection) && reason != LossReason::setup_timed_out;
  connection.unread = connection.in_flight_bytes = 0;
  connection.writing = false;
  connection.failed_setups = connection.state == ConnectionState::connecting ? connection.failed_setups + 1 : 0;
  connection.state = ConnectionState::disconnected;
  connection.setup_deadline = kNever;
  if (kind_ == ClientKind::java) {
    connection.last_attempt = turn.now;
    connection.backoff = reconnect_.draw(connection.failed_attempts++, turn);
  } else if (attempt_failed) {
    extend_librdkafka_backoff(connection, turn);
  }
  if (reason != LossReason::idle) {
    const bool never_established = reason == LossReason::refused || reason == LossReason::setup_timed_out;
    turn.out.note(ConnectionLost{peer_of(node), static_cast<std::int32_t>(lost.aborted.size()),
                                 reason == LossReason::request_timed_out, never_established});
  }
  return lost;
}

std::optional<Disconnection> NetworkClient::close(NodeId node, Turn& turn) {
  const auto it = connections_.find(node);
  if (it == connections_.end() || it->second.state == ConnectionState::disconnected) return std::nullopt;
  turn.out.close(channel(node));
  return lose(node, it->second, LossReason::idle, turn);
}

std::vector<Disconnection> NetworkClient::forget_all_except(const std::vector<NodeId>& brokers, Turn& turn) {
  std::vector<Disconnection> closed;
  for (auto entry = connections_.begin(); entry != connections_.end();) {
    if (std::binary_search(brokers.begin(), brokers.end(), entry->first)) {
      ++entry;
      continue;
    }
    if (std::optional<Disconnection> lost = close(entry->first, turn)) closed.push_back(std::move(*lost));
    entry = connections_.erase(entry);
  }
  return closed;
}

void NetworkClient::close_all(Turn& turn) {
  for (const auto& [node, connection] : connections_)
    if (connection.state != ConnectionState::disconnected) turn.out.close(channel(node));
  connections_.clear();
}

void NetworkClient::on_connected(ChannelId channel, Turn& turn) {
  Connection& connection = at(channel);
  INVARIANT(connection.state == ConnectionState::connecting, "only an open attempt can be established");
  connection.failed_setups = 0;
  if (greeting_ == Greeting::none) return open_for_requests(connection, turn.now);
  connection.state = ConnectionState::checking;
  connection.setup_deadline = later(turn.now, request_timeout_);
  not_before_.requests = std::min(not_before_.requests, connection.setup_deadline);
  Request question = ApiVersionsRequest{};
  const std::int64_t bytes = wire_size(question);
  turn.out.request(channel, next_correlation_++, std::move(question), bytes);
}

/// Only now does the connection count as made (ClusterConnectionStates.ready).
void NetworkClient::open_for_requests(Connection& connection, Instant now) {
  connection.state = ConnectionState::connected;
  connection.failed_attempts = 0;
  connection.setup_deadline = kNever;
  connection.last_active = now;
  not_before_.connections = std::min(not_before_.connections, later(now, max_idle_));
}

Disconnection NetworkClient::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  Connection& connection = at(channel);
  INVARIANT(connection.state != ConnectionState::disconnected, "a closed channel reports nothing");
  const bool never_established = refused || connection.state == ConnectionState::connecting;
  return lose(node_of(channel), connection, never_established ? LossReason::refused : LossReason::closed_by_peer, turn);
}

std::optional<InFlight> NetworkClient::on_response(ChannelId channel, Correlation correlation, Turn& turn) {
  Connection& connection = at(channel);
  if (connection.state == ConnectionState::checking) {
    open_for_requests(connection, turn.now);
    return std::nullopt;
  }
  INVARIANT(connection.state == ConnectionState::connected, "replies come over an open connection");
  INVARIANT(!connection.in_flight.empty(), "a reply answers a request");
  const InFlight answered = connection.in_flight.front();
  INVARIANT(answered.correlation == correlation, "replies of a connection come in the order of its requests (P-32)");
  connection.in_flight.pop_front();
  connection.last_active = turn.now;
  connection.in_flight_bytes -= answered.bytes;
  connection.unread = connection.in_flight_bytes;  // whoever answers has read all that came before
  if (connection.in_flight.empty())
    not_before_.connections = std::min(not_before_.connections, later(turn.now, max_idle_));
  return answered;
}

void NetworkClient::on_throttle(ChannelId channel, Duration time, Turn& turn) {
  Connection* const connection = find(node_of(channel));
  if (connection == nullptr || kind_ == ClientKind::librdkafka) return;
  connection->throttled = time > Duration{};
  if (!connection->throttled) return;
  for (std::size_t i = 0; i < connection->in_flight.size(); ++i) connection->in_flight[i].timeout += time;
  turn.out.timer({TimerKind::throttle, channel}, later(turn.now, time));
}

std::optional<InFlight> NetworkClient::on_written(ChannelId channel, Correlation correlation) {
  Connection& connection = at(channel);
  connection.writing = false;
  if (connection.in_flight.empty()) return std::nullopt;
  const InFlight last = connection.in_flight.back();
  if (last.correlation != correlation || last.answered) return std::nullopt;
  connection.in_flight.pop_back();
  connection.in_flight_bytes -= last.bytes;
  if (connection.in_flight.empty())
    not_before_.connections = std::min(not_before_.connections, later(connection.last_active, max_idle_));
  return last;
}

ConnectionState NetworkClient::state(NodeId node) const {
  const Connection* connection = find(node);
  return connection == nullptr ? ConnectionState::disconnected : connection->state;
}

Instant NetworkClient::may_connect_at(NodeId node, Instant now) const {
  const Connection* connection = find(node);
  if (connection == nullptr || may_connect(*connection, now)) return now;
  if (connection->state != ConnectionState::disconnected) return kNever;
  return connection->last_attempt + connection->backoff;
}

std::int32_t NetworkClient::in_flight(NodeId node) const {
  const Connection* connection = find(node);
  return connection == nullptr ? 0 : static_cast<std::int32_t>(connection->in_flight.size());
}

std::int32_t NetworkClient::in_flight() const {
  std::int32_t total = 0;
  for (const auto& [node, connection] : connections_) total += static_cast<std::int32_t>(connection.in_flight.size());
  return total;
}

}  // namespace kafkasim::core
