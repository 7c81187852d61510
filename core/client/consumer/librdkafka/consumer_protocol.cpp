// librdkafka with group.protocol=consumer (KIP-848; L-46). ConsumerMembership holds the state of the protocol. Unlike
// the Java consumer, librdkafka starts to reconcile without a poll(), and commits after the callback.
#include <utility>

#include "core/client/consumer/librdkafka/host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::MembershipEvent;

void Consumer::Librdkafka::serve_consumer_protocol(Consumer& self, Turn& turn) {
  if (leaving_) return;
  consumer::ConsumerMembership& member = self.network_thread_->membership();
  Host host{self, turn};
  member.on_poll(host);  // it joins without a poll(), and check_poll_interval() watches the application
  take_membership_events(self, turn);
  if (!failed()) send_consumer_heartbeats(self, turn);
}

void Consumer::Librdkafka::take_membership_events(Consumer& self, Turn& turn) {
  consumer::ConsumerMembership& member = self.network_thread_->membership();
  if (member.state() == consumer::MembershipState::fatal) return fail(self, member.status().error, turn);
  if (awaits_poll() && member.state() != consumer::MembershipState::reconciling) {  // the assignment is out of date
    callback_.reset();
    suspended_ = false;
  }
  Host host{self, turn};
  while (!in_rebalance()) {
    if (event_) member.on_callback_completed(*std::exchange(event_, std::nullopt));
    if (member.reconcile(true, host)) member.on_positions_committed();
    if (member.queued_events() == 0) return;
    event_ = member.take_event();
    if (auto change = member.change_for(*event_, host)) queue_callback(self, std::move(*change));
  }
}

void Consumer::Librdkafka::send_consumer_heartbeats(Consumer& self, Turn& turn) {
  consumer::ConsumerMembership& member = self.network_thread_->membership();
  if (!coordinator_up(self)) return member.skip_heartbeat();
  const bool leaves = member.state() == consumer::MembershipState::leaving;
  if (!leaves && !is_due(next_heartbeat_, turn)) return;
  Host host{self, turn};
  if (std::optional<ConsumerGroupHeartbeatRequest> request = member.next_heartbeat(host)) {
    consumer::RequestContext context;
    context.lookup = member.heartbeat().number;
    self.send_to_coordinator(std::move(*request), self.config_.session_timeout, std::move(context), turn);
    next_pass_ = Instant::min();  // an acknowledgement may be followed by the next reconciliation
  }
  is_due(member.heartbeat_due(), turn);
}

}  // namespace kafkasim::core
