#include "core/zookeeper/session.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/zookeeper/channels.hpp"

namespace kafkasim::core {

namespace {

// The client sleeps for a random part of this before each attempt, and for all of it after it has tried every server.
constexpr Duration kReconnectPause = 1s;

}  // namespace

ZooKeeperSession::ZooKeeperSession(BrokerId broker, Duration timeout, std::vector<NodeId> servers)
    : broker_{broker},
      timeout_{negotiated_timeout(timeout)},
      servers_{std::move(servers)},
      ping_interval_{timeout_ / 3} {}

void ZooKeeperSession::form(WatchedNodes nodes) {
  id_ = SessionId{broker_.value()};
  nodes_ = std::move(nodes);
}

void ZooKeeperSession::start(Turn& turn) {
  server_index_ = static_cast<std::size_t>(turn.choices.below(Choice::least_loaded_node, servers_.size()));
  if (id_.known()) ping_interval_ -= random_below(ping_interval_, Choice::timer_phase, turn);
  connect(turn);
}

void ZooKeeperSession::stop(Turn& turn) {
  disconnect(turn);
  deadline_ = kNever;
  arm(turn);
}

void ZooKeeperSession::submit(Owner owner, ZooKeeperOperationRequest request, Turn& turn) {
  operations_.push_back({owner, std::move(request)});
  send_operation(turn);
}

void ZooKeeperSession::submit_first(Owner owner, ZooKeeperOperationRequest request) {
  INVARIANT(operation_deadline_ == kNever, "the operation in flight stays the first");
  operations_.push_front({owner, std::move(request)});
}

void ZooKeeperSession::discard(Owner owner) {
  for (Operation& operation : operations_)
    if (operation.owner == owner) operation.owner = Owner::nobody;
}

void ZooKeeperSession::connect(Turn& turn) {
  phase_ = Phase::connecting;
  open_channels_ = 0;
  deadline_ = turn.now + timeout_ / std::ssize(servers_);
  turn.out.open(kZooKeeperPingChannel, server());
  turn.out.open(kZooKeeperOperationChannel, server());
  arm(turn);
}

void ZooKeeperSession::disconnect(Turn& turn) {
  turn.out.close(kZooKeeperPingChannel);
  turn.out.close(kZooKeeperOperationChannel);
  phase_ = Phase::idle;
  operation_deadline_ = kNever;
}

void ZooKeeperSession::reconnect_later(Turn& turn) {
  if (id_.known() && !std::exchange(disconnected_, true))
    turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::disconnected, broker_});
  disconnect(turn);
  server_index_ = (server_index_ + 1) % servers_.size();
  deadline_ = turn.now + random_below(kReconnectPause, Choice::backoff_jitter, turn);
  if (++attempts_ % servers_.size() == 0) deadline_ += kReconnectPause;
  arm(turn);
}

void ZooKeeperSession::on_connected(Turn& turn) {
  if (++open_channels_ == 2) ping(Duration::zero(), turn);
}

void ZooKeeperSession::on_disconnected(Turn& turn) { reconnect_later(turn); }

void ZooKeeperSession::on_timer(Turn& turn) {
  if (phase_ == Phase::idle)
    connect(turn);
  else
    reconnect_later(turn);
}

ZooKeeperSession::News ZooKeeperSession::on_ping_response(ZooKeeperPingResponse&& response, Turn& turn) {
  if (turn.now >= deadline_) {  // after a pause of the process, the client checks its timeout before it reads
    reconnect_later(turn);
    return News::nothing;
  }
  if (!response.session.known()) {
    turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::expiry_noticed, broker_});
    id_ = {};
    nodes_.version = -1;
    disconnected_ = false;
    disconnect(turn);
    connect(turn);
    return News::expired;
  }
  if (std::exchange(disconnected_, false)) turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::reconnected, broker_});
  const bool changed = response.nodes.version != nodes_.version;
  id_ = response.session;
  nodes_ = std::move(response.nodes);
  phase_ = Phase::connected;
  attempts_ = 0;
  deadline_ = turn.now + read_timeout();
  ping(std::exchange(ping_interval_, timeout_ / 3), turn);
  send_operation(turn);
  arm(turn);
  return changed ? News::nodes_changed : News::nothing;
}

ZooKeeperSession::Operation ZooKeeperSession::on_operation_response(Turn& turn) {
  INVARIANT(operation_deadline_ != kNever, "a response belongs to the operation in flight");
  Operation completed = std::move(operations_.front());
  operations_.pop_front();
  operation_deadline_ = kNever;
  send_operation(turn);
  arm(turn);
  return completed;
}

void ZooKeeperSession::ping(Duration max_wait, Turn& turn) {
  send(kZooKeeperPingChannel, ZooKeeperPingRequest{broker_, id_, timeout_, nodes_.version, max_wait}, turn);
}

void ZooKeeperSession::send_operation(Turn& turn) {
  if (phase_ != Phase::connected || operation_deadline_ != kNever) return;
  while (!operations_.empty() && operations_.front().owner == Owner::nobody) operations_.pop_front();
  if (operations_.empty()) return;
  operations_.front().request.session = id_;
  ++operations_.front().attempts;
  operation_deadline_ = turn.now + read_timeout();
  send(kZooKeeperOperationChannel, operations_.front().request, turn);
  arm(turn);
}

void ZooKeeperSession::send(ChannelId channel, Request&& request, Turn& turn) {
  const std::int64_t bytes = wire_size(request);
  turn.out.request(channel, next_correlation_++, std::move(request), bytes);
}

void ZooKeeperSession::arm(Turn& turn) const {
  turn.out.timer(kZooKeeperSessionTimer, std::min(deadline_, operation_deadline_));
}

}  // namespace kafkasim::core
