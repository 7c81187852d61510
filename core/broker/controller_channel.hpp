// One conversation with the controller: a connection of its own, at most one request, resent until it is answered.
#pragma once

#include "core/base/fields.hpp"
#include "core/broker/channels.hpp"

namespace kafkasim::core {

/// Timing of one such conversation.
struct ControllerChannelTimes {
  Duration reconnect_backoff{};
  Duration reconnect_backoff_max{};
  Duration request_timeout{};  // after it the connection is closed
  Duration retry_timeout{};    // after it the request is given up; Duration::max() = never
  Duration poll_timeout{};     // if it is not zero, timeouts are noticed only at this interval

  friend bool operator==(const ControllerChannelTimes&, const ControllerChannelTimes&) = default;
  FIELDS(reconnect_backoff, reconnect_backoff_max, request_timeout, retry_timeout, poll_timeout)
};

/// Kafka's NodeToControllerChannelManager (and the Raft channel of an observer). The owner builds the request each time
/// it is to be written, so nothing is kept here but the wish.
///
/// The channel keeps its controller until a request fails: by a lost connection, a timeout or NOT_CONTROLLER. Only then
/// does it look up the active controller again. It therefore stays with a frozen or deposed controller for a while.
class ControllerChannel {
 public:
  /// What the owner has to do now.
  enum class Signal : std::uint8_t { nothing, transmit, timed_out };

  ControllerChannel() = default;
  /// `controller` may be unknown; requests then wait for set_active_controller().
  ControllerChannel(ControllerLink link, NodeId controller, const ControllerChannelTimes& times);

  /// The result of the next lookup. Unknown: the broker knows of no active controller.
  void set_active_controller(NodeId active, Turn& turn);

  /// The owner wants to send a request. Nothing may be wanted already.
  Signal begin(Turn& turn) { return begin(turn.now, turn); }
  /// The same for one that has waited for its turn since then: the time-out counts from there.
  Signal begin(Instant since, Turn& turn);
  /// Answers Signal::transmit.
  void send(Request request, Turn& turn);

  Signal on_connected(ChannelId channel, Turn& turn);
  Signal on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// The request is answered; the next may be begun.
  void on_response(ChannelId channel, Correlation correlation, Turn& turn);
  /// Instead of on_response(), for NOT_CONTROLLER: closes the connection. The request is sent again after a lookup.
  void on_not_controller(ChannelId channel, Correlation correlation, Turn& turn);
  Signal on_timer(Turn& turn);

  /// The node that gets the next request; unknown if there is none.
  NodeId controller() const { return controller_; }
  bool busy() const { return wanted_; }
  bool owns(ChannelId channel) const { return client_.owns(channel); }

  friend bool operator==(const ControllerChannel&, const ControllerChannel&) = default;
  FIELDS(link_, controller_, active_, times_, client_, wanted_, failed_, since_, sent_, looked_up_)

 private:
  Signal pursue(Turn& turn);
  Duration rest_of_poll(Turn& turn) const;
  void fail(Instant now);
  void arm(Turn& turn) const;

  ControllerLink link_ = ControllerLink::life_cycle;
  NodeId controller_;
  NodeId active_;
  ControllerChannelTimes times_;
  NetworkClient client_;
  bool wanted_ = false;
  bool failed_ = false;  // no connection attempt has followed the last failure yet
  Instant since_{};      // when the wish began; meaningful while wanted_
  Instant sent_{};
  Instant looked_up_{};  // the last lookup that followed a failure
};

}  // namespace kafkasim::core
