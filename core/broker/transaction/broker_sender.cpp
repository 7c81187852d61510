#include "core/broker/transaction/broker_sender.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::core {

namespace {

constexpr Duration kRequestTimeout = 30s;  // request.timeout.ms of a broker

ClientConfig sender_config() {
  ClientConfig config;
  config.request_timeout = kRequestTimeout;
  config.reconnect_backoff = 50ms;
  config.reconnect_backoff_max = 50ms;
  config.connections_max_idle = 600s;  // connections.max.idle.ms of a broker
  return config;
}

}  // namespace

BrokerSender::BrokerSender(ChannelId base, TimerKey timer) : timer_{timer}, client_{base, sender_config(), 1} {}

void BrokerSender::submit(NodeId to, Request request, std::int64_t tag, Turn& turn) {
  unsent_[to].push_back({std::move(request), tag});
  send_queued(to, turn);
  arm(turn);
}

void BrokerSender::send_queued(NodeId node, Turn& turn) {
  const auto found = unsent_.find(node);
  if (found == unsent_.end()) return;
  while (!found->second.empty() && client_.ready(node, turn)) {
    Unsent next = std::move(found->second.front());
    found->second.pop_front();
    client_.send(node, std::move(next.request), kRequestTimeout, next.tag, turn);
  }
  if (found->second.empty()) unsent_.erase(found);
}

void BrokerSender::on_connected(ChannelId channel, Turn& turn) {
  client_.on_connected(channel, turn);
  send_queued(client_.node_of(channel), turn);
  arm(turn);
}

std::vector<std::int64_t> BrokerSender::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  std::vector<std::int64_t> tags;
  fail_requests(client_.on_disconnected(channel, refused, turn), tags);
  arm(turn);
  return tags;
}

std::vector<std::int64_t> BrokerSender::on_timer(Turn& turn) {
  armed_ = kNever;
  std::vector<std::int64_t> tags;
  for (const Disconnection& lost : client_.on_tick(turn)) fail_requests(lost, tags);
  std::vector<NodeId> waiting;
  for (const auto& [node, requests] : unsent_) waiting.push_back(node);
  for (const NodeId node : waiting) send_queued(node, turn);
  arm(turn);
  return tags;
}

std::optional<std::int64_t> BrokerSender::on_response(ChannelId channel, Correlation correlation, Turn& turn) {
  const std::optional<InFlight> answered = client_.on_response(channel, correlation, turn);
  send_queued(client_.node_of(channel), turn);
  arm(turn);
  return answered ? std::optional{answered->tag} : std::nullopt;
}

// Collects the tags of the requests that were in flight on the connection or queued for it.
void BrokerSender::fail_requests(const Disconnection& lost, std::vector<std::int64_t>& tags) {
  for (const InFlight& request : lost.aborted) tags.push_back(request.tag);
  const auto found = unsent_.find(lost.node);
  if (found == unsent_.end()) return;
  for (const Unsent& request : found->second) tags.push_back(request.tag);
  unsent_.erase(found);
}

void BrokerSender::arm(Turn& turn) {
  Instant next = client_.next_deadline();
  for (const auto& [node, requests] : unsent_) next = std::min(next, client_.may_connect_at(node, turn.now));
  if (next == armed_) return;
  armed_ = next;
  turn.out.timer(timer_, next);
}

}  // namespace kafkasim::core
