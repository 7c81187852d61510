// When the network thread wakes by itself (S-42).
#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {

/// When the thread wakes by itself. As Java's, it does not wake for the expiry of a request (S-42): it sleeps for
/// request.timeout.ms at most, unless there is a backlog, when the application's next send() wakes it.
Instant Producer::next_wake(Instant now) const {
  Instant next = std::min(metadata_.next_deadline(network_, now), lookup_wake_);
  const bool idle = accumulator_.empty() && network_.in_flight() == 0;
  if (!idle) next = std::min(next, later(last_wake_, config_.client.request_timeout));
  if (accumulator_.backlog() && !blocked_) next = std::min(next, network_.next_deadline(next));
  next = std::min(next, network_.next_connection_deadline(next));
  // Batches expire when there is a producer id again (P-37) and no request of their transaction on its way (P-62).
  if ((!has_identity() && !init_dropped_) || transactions_.busy()) return next;
  if (!config_.client.rules.delivery_timeout) return std::min(next, std::max(now, accumulator_.next_overdue()));
  next = std::min(next, accumulator_.next_expiry(next));
  return std::min(next, next_flight_expiry(next));
}

/// When a batch in flight runs into delivery.timeout.ms. What is not before `horizon` may be told as kNever.
Instant Producer::next_flight_expiry(Instant horizon) const {
  if (later(oldest_in_flight_.created, config_.delivery_timeout) >= horizon) return kNever;
  Instant oldest = kNever;
  for (const SentRequest& request : requests_)
    for (const ProducerBatch& batch : request.batches)
      if (!batch.done) oldest = std::min(oldest, batch.created);
  INVARIANT(oldest >= oldest_in_flight_.created, "no batch in flight is older than was thought possible");
  return later(oldest_in_flight_.created = oldest, config_.delivery_timeout);
}

/// `seen`: what was ready when the pass had nothing more to do. See at_rest().
Instant Producer::rests_until(const Accumulator::Ready* seen) const {
  const bool lingers = seen != nullptr && seen->nodes.empty() && !seen->unknown_leaders && seen->next_check == armed_ &&
                       accumulator_.ready_until() == armed_ && !accumulator_.backlog();
  const bool waited_for = blocked_ || inside_ || transactions_.enabled() || hurried();
  return lingers && !waited_for && !sequences_.unsettled() ? armed_ : Instant::min();
}

/// When something that is ready, or will be, can be looked at again.
Instant Producer::ready_at(const Accumulator::Ready& ready, Instant now) const {
  Instant next = ready.next_check;
  for (const NodeId node : ready.nodes) {
    const Instant at = network_.may_connect_at(node, now);
    if (at > now) next = std::min(next, at);
  }
  return next;
}

/// When the transactional request that waits may be sent, or its connection begun or given up.
Instant Producer::coordinator_wake(Instant now) const {
  if (to_coordinator_->not_before > now) return to_coordinator_->not_before;
  Instant next = kNever;
  const auto consider = [&](NodeId node) {
    const Instant at = network_.may_connect_at(node, now);
    if (at > now) next = std::min(next, at);
  };
  if (to_coordinator_->node.known()) {
    consider(to_coordinator_->node);
    if (coordinator_deadline() > now) next = std::min(next, coordinator_deadline());
  } else {
    for (const NodeId node : metadata_.nodes()) consider(node);
  }
  return next;
}

/// `seen`: what is ready at this moment, if that is known.
void Producer::arm(Turn& turn, const Accumulator::Ready* seen) {
  Instant next = kNever;
  if (!closed_) {
    next = next_wake(turn.now);
    if (poll_after_expiry_) {
      next = std::min(next, *poll_after_expiry_);
    } else if (has_identity()) {
      const bool exhausted = blocked_ && blocked_->for_memory;
      if (seen == nullptr) seen = &accumulator_.ready(metadata_, exhausted, hurried(), turn.now);
      next = std::min(next, ready_at(*seen, turn.now));
    } else if (!init_in_flight_) {
      if (init_not_before_ > turn.now) next = std::min(next, init_not_before_);
      for (const NodeId node : metadata_.nodes()) {
        const Instant at = network_.may_connect_at(node, turn.now);
        if (at > turn.now) next = std::min(next, at);
      }
    }
  }
  if (to_coordinator_) next = std::min(next, coordinator_wake(turn.now));
  if (next != armed_ && !overslept(turn.now)) turn.out.timer(TimerKey{TimerKind::sender, 0}, armed_ = next);
  const Instant give_up = blocked_ ? blocked_->deadline : inside_ ? inside_->deadline : kNever;
  if (give_up != block_armed_) turn.out.timer(TimerKey{TimerKind::sender, 1}, block_armed_ = give_up);
}

}  // namespace kafkasim::core
