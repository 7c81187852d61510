#include "core/broker/controller_channel.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

namespace {

// NodeToControllerRequestThread repeats a lookup that found no controller at this interval.
constexpr Duration kLookupInterval = 100ms;

ClientConfig network_config(const ControllerChannelTimes& times) {
  ClientConfig config;
  config.request_timeout = times.request_timeout;
  config.reconnect_backoff = times.reconnect_backoff;
  config.reconnect_backoff_max = times.reconnect_backoff_max;
  config.connections_max_idle = 600s;  // connections.max.idle.ms of a broker
  return config;
}

}  // namespace

ControllerChannel::ControllerChannel(ControllerLink link, NodeId controller, const ControllerChannelTimes& times)
    : link_{link},
      controller_{controller},
      active_{controller},
      times_{times},
      client_{channel_base(link), network_config(times), 1, NetworkClient::Greeting::none} {}

void ControllerChannel::set_active_controller(NodeId active, Turn& turn) {
  if (active == std::exchange(active_, active) || !active.known()) return;
  if (controller_.known()) return;
  if (!wanted_) {
    controller_ = active;
    return;
  }
  const Instant lookup = turn.now + kLookupInterval - (turn.now - looked_up_) % kLookupInterval;
  turn.out.timer({TimerKind::controller_channel, static_cast<std::int32_t>(link_)},
                 std::min({lookup, client_.next_deadline(), later(since_, times_.retry_timeout)}));
}

ControllerChannel::Signal ControllerChannel::begin(Instant since, Turn& turn) {
  INVARIANT(!wanted_, "one request at a time");
  wanted_ = true;
  since_ = since;
  return pursue(turn);
}

void ControllerChannel::send(Request request, Turn& turn) {
  INVARIANT(wanted_, "only a wanted request is sent");
  client_.send(controller_, std::move(request), times_.request_timeout, 0, turn);
  sent_ = turn.now;
  arm(turn);
}

ControllerChannel::Signal ControllerChannel::on_connected(ChannelId channel, Turn& turn) {
  client_.on_connected(channel, turn);
  return pursue(turn);
}

ControllerChannel::Signal ControllerChannel::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  if (client_.on_disconnected(channel, refused, turn).node == controller_ && wanted_) fail(turn.now);
  return pursue(turn);
}

void ControllerChannel::on_response(ChannelId channel, Correlation correlation, Turn& turn) {
  client_.on_response(channel, correlation, turn);
  wanted_ = false;
  arm(turn);
}

void ControllerChannel::on_not_controller(ChannelId channel, Correlation correlation, Turn& turn) {
  client_.on_response(channel, correlation, turn);
  client_.close(controller_, turn);
  fail(turn.now);
  turn.out.timer({TimerKind::controller_channel, static_cast<std::int32_t>(link_)}, turn.now);
}

// The thread looks for timeouts only after a poll. A request expires when it is older than its timeout, in whole
// milliseconds, so the first poll can end too early. That happened in 19 of 40 recorded timeouts.
Duration ControllerChannel::rest_of_poll(Turn& turn) const {
  const Duration poll = times_.poll_timeout;
  if (poll == Duration{}) return {};
  if (client_.state(controller_) == ConnectionState::connecting)
    return (poll - (turn.now - client_.last_attempt(controller_)) % poll) % poll;
  const bool is_due = client_.in_flight() > 0 && turn.now == sent_ + times_.request_timeout;
  return is_due && turn.choices.below(Choice::timer_phase, 2) == 0 ? poll : Duration{};
}

ControllerChannel::Signal ControllerChannel::on_timer(Turn& turn) {
  if (const Duration rest = rest_of_poll(turn); rest > Duration{}) {
    turn.out.timer({TimerKind::controller_channel, static_cast<std::int32_t>(link_)}, turn.now + rest);
    return Signal::nothing;
  }
  for (const Disconnection& lost : client_.on_tick(turn))
    if (lost.node == controller_ && wanted_) fail(turn.now);
  return pursue(turn);
}

void ControllerChannel::fail(Instant now) {
  failed_ = true;
  looked_up_ = now;
}

ControllerChannel::Signal ControllerChannel::pursue(Turn& turn) {
  Signal signal = Signal::nothing;
  if (wanted_ && client_.in_flight() == 0) {
    const bool expired = turn.now >= later(since_, times_.retry_timeout);
    if (failed_ || expired || !controller_.known()) controller_ = active_;
    if (expired) {
      wanted_ = false;
      signal = Signal::timed_out;
    } else if (controller_.known() && client_.ready(controller_, turn)) {
      signal = Signal::transmit;
    }
    // During the reconnect backoff, each further attempt fails at once and leads to another lookup.
    failed_ = wanted_ && controller_.known() && client_.state(controller_) == ConnectionState::disconnected;
  }
  if (signal != Signal::transmit) arm(turn);
  return signal;
}

void ControllerChannel::arm(Turn& turn) const {
  Instant at = client_.next_deadline();
  if (wanted_ && client_.in_flight() == 0) {
    at = std::min(at, later(since_, times_.retry_timeout));
    if (controller_.known()) at = std::min(at, client_.may_connect_at(controller_, turn.now));
  }
  turn.out.timer({TimerKind::controller_channel, static_cast<std::int32_t>(link_)}, at);
}

}  // namespace kafkasim::core
