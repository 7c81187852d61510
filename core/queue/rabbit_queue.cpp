#include "core/queue/rabbit_queue.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"

namespace kafkasim::queue {
namespace {
// A quorum queue uses this prefetch limit when a consumer asks for none.
constexpr std::int32_t kUnlimitedPrefetch = 2000;

// Replaces an entry of a set or a map. A missing key means that there is no entry.
template <class Index, class Key, class Entry>
void replace_entry(Index& index, const std::optional<Key>& before, const std::optional<Key>& after,
                   const Entry& entry) {
  if (before == after) return;
  if (before) index.erase(*before);
  if (after) index.insert(index.end(), entry(*after));
}
}  // namespace

template <class Change>
void RabbitQueue::change_consumer(Consumer& consumer, Change change) {
  const auto turn = [&] { return consumer.can_receive() ? std::optional{consumer.turn} : std::nullopt; };
  const auto oldest = [&] {
    return consumer.unacked.empty() ? std::nullopt
                                    : std::optional{std::pair{consumer.unacked.front().since, consumer.worker}};
  };
  const auto turn_before = turn();
  const auto oldest_before = oldest();
  unacknowledged_ -= std::ssize(consumer.unacked);
  change();
  unacknowledged_ += std::ssize(consumer.unacked);
  replace_entry(round_robin_, turn_before, turn(), [&](std::int64_t key) { return std::pair{key, consumer.worker}; });
  replace_entry(oldest_, oldest_before, oldest(), [](const auto& key) { return key; });
}

void RabbitQueue::publish(const Message& message, Instant now) {
  const std::int64_t tag = next_tag_++;
  ready_.emplace_hint(ready_.end(), tag, Stored{.tag = tag, .message = message, .enqueued_at = now});
}

void RabbitQueue::consume(WorkerId worker, std::int32_t prefetch) {
  INVARIANT(find(worker) == nullptr, "a worker consumes a queue once");
  const bool unlimited = prefetch == 0 && settings_.quorum;
  Consumer& consumer = consumers_[worker];
  consumer.worker = worker;
  consumer.prefetch = unlimited ? kUnlimitedPrefetch : prefetch;
  consumer.subscription = consumer.turn = next_turn_++;
  subscriptions_.emplace(consumer.subscription, worker);
  round_robin_.emplace(consumer.turn, worker);
}

void RabbitQueue::cancel(WorkerId worker) {
  if (Consumer* const consumer = find(worker)) change_consumer(*consumer, [&] { consumer->stopping = true; });
}

void RabbitQueue::close(WorkerId worker) {
  Consumer* const leaving = find(worker);
  if (leaving == nullptr) return;
  change_consumer(*leaving, [&] {
    leaving->stopping = true;
    for (const Unacked& held : std::exchange(leaving->unacked, {})) requeue(held.stored, true);
  });
  subscriptions_.erase(leaving->subscription);
  consumers_.erase(worker);
}

std::vector<Delivery> RabbitQueue::deliver(Instant now) {
  std::vector<Delivery> deliveries;
  while (ready() > 0) {
    Consumer* const next = next_consumer();
    if (next == nullptr) break;
    Stored stored = take_next();
    ++stored.times;
    deliveries.push_back({next->worker, stored.tag, stored.message, stored.times});
    change_consumer(*next, [&] {
      next->unacked.push_back({stored, now});
      next->turn = next_turn_++;
    });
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
  return !settings_.quorum || oldest_.empty() ? kNever : later(oldest_.begin()->first, settings_.consumer_timeout);
}

std::vector<WorkerId> RabbitQueue::time_out(Instant now) {
  std::vector<WorkerId> cancelled;
  if (next_timeout() > now) return cancelled;
  for (const auto& [subscription, worker] : subscriptions_) {
    Consumer& consumer = consumers_.at(worker);
    const auto overdue = std::ranges::find_if(
        consumer.unacked, [&](const Unacked& held) { return later(held.since, settings_.consumer_timeout) > now; });
    if (overdue == consumer.unacked.begin()) continue;
    for (auto held = consumer.unacked.begin(); held != overdue; ++held) requeue(held->stored, false);
    change_consumer(consumer, [&] {
      consumer.unacked.erase(consumer.unacked.begin(), overdue);
      consumer.cancelled = true;
    });
    cancelled.push_back(consumer.worker);
  }
  return cancelled;
}

std::vector<Message> RabbitQueue::crash(Instant written_until) {
  // A failed node does not count against the delivery limit (RQ-12).
  for (const auto& [subscription, worker] : std::exchange(subscriptions_, {}))
    for (const Unacked& held : consumers_.at(worker).unacked) requeue(held.stored, false);
  consumers_.clear();
  round_robin_.clear();
  oldest_.clear();
  unacknowledged_ = 0;
  std::vector<Message> lost;
  if (settings_.quorum) return lost;
  std::erase_if(ready_, [&](const auto& entry) {
    if (entry.second.enqueued_at < written_until) return false;
    lost.push_back(entry.second.message);
    return true;
  });
  return lost;
}

RabbitQueue::Consumer* RabbitQueue::find(WorkerId worker) { return find_value(consumers_, worker); }

RabbitQueue::Consumer* RabbitQueue::next_consumer() {
  if (!settings_.single_active_consumer) return round_robin_.empty() ? nullptr : find(round_robin_.begin()->second);
  for (const auto& [subscription, worker] : subscriptions_) {
    Consumer& consumer = consumers_.at(worker);
    const bool active = !consumer.cancelled && !(consumer.stopping && consumer.unacked.empty());
    if (active) return consumer.can_receive() ? &consumer : nullptr;
  }
  return nullptr;
}

std::optional<RabbitQueue::Stored> RabbitQueue::take_from(WorkerId worker, std::int64_t tag) {
  Consumer* const owner = find(worker);
  if (owner == nullptr) return std::nullopt;
  const auto held =
      std::ranges::find_if(owner->unacked, [tag](const Unacked& candidate) { return candidate.stored.tag == tag; });
  if (held == owner->unacked.end()) return std::nullopt;
  std::optional<Stored> stored{held->stored};
  change_consumer(*owner, [&] {
    // A consumer at its prefetch limit has left the round-robin order and rejoins it at the end.
    if (!owner->can_receive()) owner->turn = next_turn_++;
    owner->unacked.erase(held);
  });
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
