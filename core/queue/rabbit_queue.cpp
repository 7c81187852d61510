#include "core/queue/rabbit_queue.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::queue {
namespace {
// What a quorum queue makes of "no limit".
constexpr std::int32_t kUnlimitedPrefetch = 2000;
}  // namespace

void RabbitQueue::publish(const Message& message, Instant now) {
  const std::int64_t tag = next_tag_++;
  ready_.emplace_hint(ready_.end(), tag, Stored{.tag = tag, .message = message, .came = now});
}

void RabbitQueue::consume(WorkerId worker, std::int32_t prefetch) {
  INVARIANT(find(worker) == consumers_.end(), "a worker consumes a queue once");
  const bool unlimited = prefetch == 0 && settings_.quorum;
  Consumer one;
  one.worker = worker;
  one.prefetch = unlimited ? kUnlimitedPrefetch : prefetch;
  consumers_.push_back(std::move(one));
  turns_.push_back(worker);
}

void RabbitQueue::cancel(WorkerId worker) {
  if (const auto one = find(worker); one != consumers_.end()) one->stopping = true;
}

void RabbitQueue::close(WorkerId worker) {
  const auto leaving = find(worker);
  if (leaving == consumers_.end()) return;
  std::deque<Held> hands = std::move(leaving->hands);
  consumers_.erase(leaving);
  std::erase(turns_, worker);
  for (Held& held : hands) give_back(held.stored, true);
}

std::vector<Delivery> RabbitQueue::deliver(Instant now) {
  std::vector<Delivery> deliveries;
  while (ready() > 0) {
    const auto next = next_consumer();
    if (next == consumers_.end()) break;
    Stored stored = take_next();
    ++stored.times;
    deliveries.push_back({next->worker, stored.tag, stored.message, stored.times});
    next->hands.push_back({stored, now});
    to_the_back(next->worker);
  }
  return deliveries;
}

bool RabbitQueue::ack(WorkerId worker, std::int64_t tag) { return take_from(worker, tag).has_value(); }

bool RabbitQueue::reject(WorkerId worker, std::int64_t tag) {
  std::optional<Stored> stored = take_from(worker, tag);
  if (stored) give_back(*stored, true);
  return stored.has_value();
}

bool RabbitQueue::nack(WorkerId worker, std::int64_t tag) {
  std::optional<Stored> stored = take_from(worker, tag);
  if (stored) give_back(*stored, false);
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
  for (const Consumer& one : consumers_)
    if (!one.hands.empty()) next = std::min(next, later(one.hands.front().since, settings_.consumer_timeout));
  return next;
}

std::vector<WorkerId> RabbitQueue::time_out(Instant now) {
  std::vector<WorkerId> cancelled;
  if (!settings_.quorum) return cancelled;
  for (Consumer& one : consumers_) {
    const auto overdue = std::find_if(one.hands.begin(), one.hands.end(), [&](const Held& held) {
      return later(held.since, settings_.consumer_timeout) > now;
    });
    if (overdue == one.hands.begin()) continue;
    for (auto held = one.hands.begin(); held != overdue; ++held) give_back(held->stored, false);
    one.hands.erase(one.hands.begin(), overdue);
    one.cancelled = true;
    cancelled.push_back(one.worker);
  }
  return cancelled;
}

std::vector<Message> RabbitQueue::fall(Instant written_until) {
  // A failed node does not count against the delivery limit (RQ-12).
  for (const Consumer& one : std::exchange(consumers_, {}))
    for (const Held& held : one.hands) give_back(held.stored, false);
  turns_.clear();
  std::vector<Message> lost;
  if (settings_.quorum) return lost;
  std::erase_if(ready_, [&](const auto& entry) {
    if (entry.second.came < written_until) return false;
    lost.push_back(entry.second.message);
    return true;
  });
  return lost;
}

std::int64_t RabbitQueue::unacknowledged() const {
  std::size_t held = 0;
  for (const Consumer& one : consumers_) held += one.hands.size();
  return static_cast<std::int64_t>(held);
}

std::vector<RabbitQueue::Consumer>::iterator RabbitQueue::find(WorkerId worker) {
  return std::find_if(consumers_.begin(), consumers_.end(),
                      [worker](const Consumer& one) { return one.worker == worker; });
}

std::vector<RabbitQueue::Consumer>::iterator RabbitQueue::next_consumer() {
  if (!settings_.single_active_consumer) {
    for (const WorkerId worker : turns_)
      if (const auto next = find(worker); next->has_room()) return next;
    return consumers_.end();
  }
  const auto active = std::find_if(consumers_.begin(), consumers_.end(), [](const Consumer& one) {
    return !one.cancelled && !(one.stopping && one.hands.empty());
  });
  return active != consumers_.end() && active->has_room() ? active : consumers_.end();
}

void RabbitQueue::to_the_back(WorkerId worker) {
  std::erase(turns_, worker);
  turns_.push_back(worker);
}

std::optional<RabbitQueue::Stored> RabbitQueue::take_from(WorkerId worker, std::int64_t tag) {
  const auto owner = find(worker);
  if (owner == consumers_.end()) return std::nullopt;
  const auto held =
      std::find_if(owner->hands.begin(), owner->hands.end(), [tag](const Held& one) { return one.stored.tag == tag; });
  if (held == owner->hands.end()) return std::nullopt;
  const bool was_full = !owner->has_room();
  std::optional<Stored> stored{held->stored};
  owner->hands.erase(held);
  // Who had no room has left the row, and joins it again at its end.
  if (was_full) to_the_back(worker);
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

void RabbitQueue::give_back(Stored stored, bool counted) {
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
