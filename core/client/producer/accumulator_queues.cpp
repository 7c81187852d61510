// The queues: looked up, joined and left, with what is known of them at hand.
#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {

Accumulator::Queue& Accumulator::add_queue(TopicPartition tp, const ClientMetadata& metadata) {
  Queue& fresh = queues_[tp];
  learn_leader(fresh, tp, metadata);
  seen_.load_anew = true;
  seen_.busy.clear();  // those behind it have moved
  std::uint32_t place = 0;
  for (auto& [partition, queue] : queues_) {
    queue.place = place++;
    if (queue.length() > 0) seen_.busy.push_back(queue.place);
  }
  return fresh;
}

/// A batch joined the queue.
void Accumulator::entered(Queue& queue) {
  ++seen_.batches;

  if (queue.length() == 1)
    seen_.busy.insert(std::lower_bound(seen_.busy.begin(), seen_.busy.end(), queue.place), queue.place);
  if (queue.length() == 2) ++seen_.backlogged;
  seen_.oldest = std::min(seen_.oldest, queue.batches.front().created);
  seen_.load_stale = true;
  seen_.ready_until = Instant::min();
}

/// The head of the queue leaves it.
void Accumulator::pop_head(Queue& queue, std::vector<ProducerBatch>& into) {
  into.push_back(std::move(queue.batches.front()));
  queue.batches.pop_front();

  --seen_.batches;

  if (queue.length() == 0) seen_.busy.erase(std::lower_bound(seen_.busy.begin(), seen_.busy.end(), queue.place));
  if (queue.length() == 1) --seen_.backlogged;
  if (queue.length() > 0) seen_.oldest = std::min(seen_.oldest, queue.batches.front().created);
  seen_.load_stale = true;
  seen_.ready_until = Instant::min();
}

void Accumulator::requeue(ProducerBatch batch) {
  Queue* queue = find(batch.partition);
  INVARIANT(queue != nullptr, "a batch that comes back was in the queue of its partition");
  auto at = queue->batches.begin();
  if (batch.has_sequence())
    while (at != queue->batches.end() && at->has_sequence() && at->base_sequence < batch.base_sequence) ++at;
  queue->batches.insert(at.index(), std::move(batch));
  entered(*queue);
}

void Accumulator::release_unused(ProducerBatch& batch) {
  const std::int64_t unused = std::max<std::int64_t>(0, batch.pool_bytes - batch.size_bytes);
  batch.pool_bytes -= unused;
  release(unused);
}

std::vector<ProducerBatch*> Accumulator::seal(std::uint64_t newer_than) {
  std::vector<ProducerBatch*> newer;
  for (auto& [tp, queue] : queues_) {
    if (ProducerBatch* last = queue.last()) last->append_closed = true;
    for (std::size_t i = queue.batches.size(); i > 0 && queue.batches[i - 1].number > newer_than; --i)
      newer.push_back(&queue.batches[i - 1]);
  }
  std::sort(newer.begin(), newer.end(),
            [](const ProducerBatch* a, const ProducerBatch* b) { return a->number < b->number; });
  for (ProducerBatch* batch : newer) release_unused(*batch);
  seen_.ready_until = Instant::min();
  return newer;
}

std::vector<ProducerBatch> Accumulator::take_expired(Instant now) {
  std::vector<ProducerBatch> expired;
  if (now < later(seen_.oldest, config_.delivery_timeout)) return expired;
  for (auto& [tp, queue] : queues_)
    while (!queue.batches.empty() && queue.batches.front().expired(config_.delivery_timeout, now))
      pop_head(queue, expired);
  seen_.oldest = oldest_head();
  return expired;
}

std::vector<ProducerBatch> Accumulator::take_back(bool all) {
  std::vector<ProducerBatch> taken;
  for (auto& [tp, queue] : queues_)
    while (!queue.batches.empty()) pop_head(queue, taken);
  if (all) return taken;
  const auto fresh = std::stable_partition(taken.begin(), taken.end(),
                                           [](const ProducerBatch& batch) { return batch.has_sequence(); });
  for (auto sent = taken.begin(); sent != fresh; ++sent) requeue(std::move(*sent));
  return {std::make_move_iterator(fresh), std::make_move_iterator(taken.end())};
}

std::vector<ProducerBatch*> Accumulator::sequenced(TopicPartition tp) {
  std::vector<ProducerBatch*> found;
  if (Queue* queue = find(tp))
    for (ProducerBatch& batch : queue->batches)
      if (batch.has_sequence()) found.push_back(&batch);
  return found;
}

std::int64_t Accumulator::records() const {
  std::int64_t total = 0;
  for (const auto& [tp, queue] : queues_)
    for (const ProducerBatch& batch : queue.batches) total += batch.record_count;
  return total;
}

bool Accumulator::holds_up_to(std::uint64_t number) const {
  return std::any_of(queues_.begin(), queues_.end(), [number](const auto& entry) {
    return std::any_of(entry.second.batches.begin(), entry.second.batches.end(),
                       [number](const ProducerBatch& batch) { return batch.number <= number; });
  });
}

Instant Accumulator::oldest_head() const {
  Instant oldest = kNever;
  for (const auto& [tp, queue] : queues_)
    if (queue.length() > 0) oldest = std::min(oldest, queue.batches.front().created);
  return oldest;
}

Instant Accumulator::next_expiry(Instant horizon) const {
  if (later(seen_.oldest, config_.delivery_timeout) >= horizon) return kNever;
  const Instant oldest = oldest_head();
  INVARIANT(oldest >= seen_.oldest, "no head is older than was thought possible");
  return later(seen_.oldest = oldest, config_.delivery_timeout);
}

}  // namespace kafkasim::core
