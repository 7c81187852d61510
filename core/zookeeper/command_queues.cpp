#include "core/zookeeper/command_queues.hpp"

#include <algorithm>
#include <utility>

#include "core/zookeeper/channels.hpp"

namespace kafkasim::core {

namespace {

ClientConfig command_client_config() {
  ClientConfig config;
  config.request_timeout = kControllerSocketTimeout;
  config.reconnect_backoff = config.reconnect_backoff_max = 100ms;  // of RequestSendThread
  return config;
}

}  // namespace

CommandQueues::CommandQueues() : client_{kCommandChannels, command_client_config(), 1, NetworkClient::Greeting::none} {}

void CommandQueues::send(BrokerId broker, Request&& request, Turn& turn) {
  auto& queue = queues_[broker];
  queue.push_back(std::move(request));
  if (queue.size() > 1) return;
  advance(broker, turn);
  arm(turn);
}

void CommandQueues::remove(BrokerId broker, Turn& turn) {
  queues_.erase(broker);
  unconnected_.erase(broker);
  client_.close(broker, turn);
  arm(turn);
}

void CommandQueues::close(Turn& turn) {
  client_.close_all(turn);
  turn.out.cancel(kCommandTimer);
}

void CommandQueues::on_connected(ChannelId channel, Turn& turn) {
  client_.on_connected(channel, turn);
  advance(client_.node_of(channel), turn);
  arm(turn);
}

void CommandQueues::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  advance(client_.on_disconnected(channel, refused, turn).node, turn);
  arm(turn);
}

void CommandQueues::on_response(ChannelId channel, Correlation correlation, Turn& turn) {
  client_.on_response(channel, correlation, turn);
  const BrokerId broker = client_.node_of(channel);
  auto& queue = queues_.at(broker);
  queue.pop_front();
  if (queue.empty()) queues_.erase(broker);
  advance(broker, turn);
  arm(turn);
}

void CommandQueues::on_timer(Turn& turn) {
  client_.on_tick(turn);
  for (const auto& [broker, queue] : queues_) advance(broker, turn);
  arm(turn);
}

void CommandQueues::advance(BrokerId broker, Turn& turn) {
  const auto queue = queues_.find(broker);
  if (queue == queues_.end() || client_.in_flight(broker) > 0) return;
  if (!client_.ready(broker, turn)) {
    unconnected_.insert(broker);
    return;
  }
  unconnected_.erase(broker);
  client_.send(broker, queue->second.front(), kControllerSocketTimeout, 0, turn);
}

void CommandQueues::arm(Turn& turn) const {
  Instant next = client_.next_deadline();
  for (const BrokerId broker : unconnected_) next = std::min(next, client_.may_connect_at(broker, turn.now));
  turn.out.timer(kCommandTimer, next);
}

}  // namespace kafkasim::core
