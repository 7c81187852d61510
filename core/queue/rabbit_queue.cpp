#include "core/queue/rabbit_queue.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::queue {
namespace {
// A quorum queue uses this prefetch limit when a consumer asks for none.
constexpr std::int32_t kUnlimitedPrefetch = 2000;
}  // namespace

void RabbitQueue::publish(const Message& message, Instant now) {
  const std::int64_t tag = next_tag_++;
  ready_.emplace_hint(ready_.end(), tag, Stored{.tag = tag, .message = message, .enqueued_at = now});
}

void RabbitQueue::consume(WorkerId worker, std::int32_t prefetch) {
  INVARIANT(find(worker) == consumers_.end(), "a worker consumes a queue once");
  const bool unlimited = prefetch == 0 && settings_.quorum;
  Consumer consumer;
  consumer.worker = worker;
  consumer.prefetch = unlimited ? kUnlimitedPrefetch : prefetch;
  consumers_.push_back(std::move(consumer));
  round_robin_.push_back(worker);
}

void RabbitQueue::cancel(WorkerId worker) {
  if (const auto consumer = find(worker); consumer != consumers_.end()) consumer->stopping = true;
}

void RabbitQueue::close(WorkerId worker) {
  const auto leaving = find(worker);
  if (leaving == consumers_.end()) return;
  std::deque<Unacked> unacked = std::move(leaving->unacked);
  consumers_.erase(leaving);
  std::erase(round_robin_, worker);
  for (Unacked& held : unacked) requeue(held.stored, true);
}

std::vector<Delivery> RabbitQueue::deliver(Instant now) {
  std::vector<Delivery> deliveries;
  while (ready() > 0) {
    const auto next = next_consumer();
    if (next == consumers_.end()) break;
    Stored stored = take_next();
    ++stored.times;
    deliveries.push_back({next->worker, stored.tag, stored.message, stored.times});
    next->unacked.push_back({stored, now});
    move_to_back(next->worker);
  }
  return deliveries;
}

bool RabbitQueue::ack(WorkerId worker, std::int64_t tag) { return take_from(worker, tag).has_value(); }

bool RabbitQueue::reject(WorkerId worker, std::int64_t tag) {
  std::optional<Stored> stored = take_from(worker, tag);
  if (stored) requeue(*stored, true);
  return stored.has_value();
}

bool RabbitQueue::nack(WorkerId worker, std::int64_t tag) {
  std::optional<Stored> stored = take_from(worker, tag);
  if (stored) requeue(*stored, false);
  return stored.has_value();
}

bool RabbitQueue::discard(WorkerId worker, std::int64_t tag) {
  const std::optional<Stored> stored = take_from(worker, tag);
  if (stored) dead_letters_.push_back(stored->message);
  return stored.has_value();
}

Instant RabbitQueue::next_timeout() const {
  Instant next = kNever;
  if (!settings_.quorum) return next;
  // A consumer's oldest delivery is its first.
  for (const Consumer& consumer : consumers_)
    if (!consumer.unacked.empty())
      next = std::min(next, later(consumer.unacked.front().since, settings_.consumer_timeout));
  return next;
}

std::vector<WorkerId> RabbitQueue::time_out(Instant now) {
  std::vector<WorkerId> cancelled;
  if (!settings_.quorum) return cancelled;
  for (Consumer& consumer : consumers_) {
    const auto overdue = std::find_if(consumer.unacked.begin(), consumer.unacked.end(), [&](const Unacked& held) {
      return later(held.since, settings_.consumer_timeout) > now;
    });
    if (overdue == consumer.unacked.begin()) continue;
    for (auto held = consumer.unacked.begin(); held != overdue; ++held) requeue(held->stored, false);
    consumer.unacked.erase(consumer.unacked.begin(), overdue);
    consumer.cancelled = true;
    cancelled.push_back(consumer.worker);
  }
  return cancelled;
}

std::vector<Message> RabbitQueue::crash(Instant written_until) {
  // A failed node does not count against the delivery limit (RQ-12).
  for (const Consumer& consumer : std::exchange(consumers_, {}))
    for (const Unacked& held : consumer.unacked) requeue(held.stored, false);
  round_robin_.clear();
  std::vector<Message> lost;
  if (settings_.quorum) return lost;
  std::erase_if(ready_, [&](const auto& entry) {
    if (entry.second.enqueued_at < written_until) return false;
    lost.push_back(entry.second.message);
    return true;
  });
  return lost;
}

std::int64_t RabbitQueue::unacknowledged() const {
  std::size_t held = 0;
  for (const Consumer& consumer : consumers_) held += consumer.unacked.size();
  return static_cast<std::int64_t>(held);
}

std::vector<RabbitQueue::Consumer>::iterator RabbitQueue::find(WorkerId worker) {
  return std::find_if(consumers_.begin(), consumers_.end(),
                      [worker](const Consumer& consumer) { return consumer.worker == worker; });
}

std::vector<RabbitQueue::Consumer>::iterator RabbitQueue::next_consumer() {
  if (!settings_.single_active_consumer) {
    for (const WorkerId worker : round_robin_)
      if (const auto next = find(worker); next->can_receive()) return next;
    return consumers_.end();
  }
  const auto active = std::find_if(consumers_.begin(), consumers_.end(), [](const Consumer& consumer) {
    return !consumer.cancelled && !(consumer.stopping && consumer.unacked.empty());
  });
  return active != consumers_.end() && active->can_receive() ? active : consumers_.end();
}

void RabbitQueue::move_to_back(WorkerId worker) {
  std::erase(round_robin_, worker);
  round_robin_.push_back(worker);
}

std::optional<RabbitQueue::Stored> RabbitQueue::take_from(WorkerId worker, std::int64_t tag) {
  const auto owner = find(worker);
  if (owner == consumers_.end()) return std::nullopt;
  const auto held = std::find_if(owner->unacked.begin(), owner->unacked.end(),
                                 [tag](const Unacked& candidate) { return candidate.stored.tag == tag; });
  if (held == owner->unacked.end()) return std::nullopt;
  const bool was_full = !owner->can_receive();
  std::optional<Stored> stored{held->stored};
  owner->unacked.erase(held);
  // A consumer at its prefetch limit has left the round-robin order and rejoins it at the end.
  if (was_full) move_to_back(worker);
  return stored;
}

RabbitQueue::Stored RabbitQueue::take_next() {
  if (!returned_.empty()) {
    Stored stored = returned_.front();
    returned_.pop_front();
    return stored;
  }
  INVARIANT(!ready_.empty(), "who takes a message has looked whether there is one");
  return ready_.extract(ready_.begin()).mapped();
}

void RabbitQueue::requeue(Stored stored, bool counted) {
  if (!settings_.quorum) {
    const std::int64_t tag = stored.tag;
    ready_.emplace(tag, stored);
    return;
  }
  if (counted) ++stored.returns;
  if (settings_.delivery_limit >= 0 && stored.returns > settings_.delivery_limit)
    dead_letters_.push_back(stored.message);
  else
    returned_.push_back(stored);
}

}  // namespace kafkasim::queue
