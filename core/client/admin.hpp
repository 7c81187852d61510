// An operator's tool: one request at a time to whom it concerns.
#pragma once

#include <boost/container/deque.hpp>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/network/network_client.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// Kafka's admin client as far as operators' actions need it. What the controller does is asked of the least loaded
/// bootstrap broker, which forwards it; settings of one broker of that broker itself; what a partition's leader or a
/// group's coordinator does of them, once some broker has said who that is. A lost connection and a retriable error are
/// tried again after retry.backoff.ms and longer waits (KIP-580), until default.api.timeout.ms (60 s) is over.
class Admin {
 public:
  SPECIAL_MEMBERS(Admin);

  /// `finds_controller`: in ZooKeeper mode, it looks up the controller and sends it these requests directly.
  Admin(NodeId self, std::vector<NodeId> bootstrap, bool finds_controller = false);

  /// Ends with CallReturned{call, error}: the first error of the answer; ELECTION_NOT_NEEDED only when nothing else.
  void call(std::int32_t call, Request request, Turn& turn);

  void on_start(Turn&) {}
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  void on_shutdown(Turn& turn);

  NodeId id() const { return self_; }
  friend bool operator==(const Admin&, const Admin&) = default;
  FIELDS(self_, finds_controller_, bootstrap_, network_, calls_, not_before_)

 private:
  struct Call {
    std::int32_t number = 0;
    Request request;
    Instant deadline = kNever;
    NodeId to;               // the leader or coordinator, once it is found
    std::int32_t tries = 0;  // that failed
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(number, request, deadline, to, tries)
  };
  std::vector<NodeId> askable(const Call& call) const;
  bool found(const Response& response);
  void pursue(Turn& turn);
  void retry(Turn& turn);
  void lose(const Disconnection& lost, Turn& turn);
  void finish(ErrorCode error, Turn& turn);

  NodeId self_;
  bool finds_controller_ = false;
  std::vector<NodeId> bootstrap_;
  NetworkClient network_;
  boost::container::deque<Call> calls_;  // the first is being made
  Instant not_before_ = Instant::min();
};

}  // namespace kafkasim::core
