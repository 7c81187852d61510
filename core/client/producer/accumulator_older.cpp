// The partitioners before Kafka 3.3 (P-57), and the expiry of batches before Kafka 2.1 (P-30).
#include <algorithm>

#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {
namespace {

/// The partitions that have a leader, or all partitions if none has one.
SmallVector<std::int32_t, 16> partitions_to_use(TopicId topic, const ClientMetadata& metadata) {
  SmallVector<std::int32_t, 16> partitions = metadata.available(topic);
  if (!partitions.empty()) return partitions;
  for (std::int32_t number = 0; number < metadata.partition_count(topic); ++number) partitions.push_back(number);
  return partitions;
}

/// A random one of `partitions`. It differs from `previous` if there is a choice.
std::int32_t another_partition(SmallVector<std::int32_t, 16> partitions, std::int32_t previous, Turn& turn) {
  const std::int32_t* const same = std::ranges::find(partitions, previous);
  if (same != partitions.end() && partitions.size() > 1) partitions.erase(same);
  return partitions[static_cast<std::size_t>(turn.choices.below(Choice::sticky_partition, partitions.size()))];
}

}  // namespace

bool Accumulator::takes_record(TopicPartition tp, const RecordRun& run) {
  Queue* const queue = find(tp);
  ProducerBatch* const last = queue == nullptr ? nullptr : queue->last();
  if (last == nullptr || last->append_closed) return false;
  if (last->has_room(last->fit(run))) return true;
  last->append_closed = true;  // P-8
  seen_.ready_until = Instant::min();
  return false;
}

Accumulator::Appended Accumulator::append_keyless_older(TopicId topic, RecordRun run, Instant earliest,
                                                        const ClientMetadata& metadata, Turn& turn) {
  const SmallVector<std::int32_t, 16> partitions = partitions_to_use(topic, metadata);
  const bool round_robin = !config_.client.rules.sticky_partitioner;
  StickyPartitioner& partitioner = sticky(topic, metadata).partitioner;
  if (!partitioner.chosen()) partitioner.choose(another_partition(partitions, -1, turn));
  Appended result;
  while (run.count > 0) {
    std::int32_t partition = partitioner.current_partition();
    if (round_robin) {
      const std::int32_t* const next = std::ranges::upper_bound(partitions, partition);
      partition = next == partitions.end() ? partitions.front() : *next;
    } else if (!takes_record({topic, partition}, run)) {
      partition = another_partition(partitions, partition, turn);
      result.wake = true;
    }
    const Appended outcome =
        append(topic, PartitionChoice::partition(partition), first_of(run, 1), earliest, metadata, turn);
    result.wake = result.wake || outcome.wake;
    result.out_of_memory = outcome.out_of_memory;
    if (outcome.out_of_memory) break;
    partitioner.choose(partition);
    ++result.count;
    run.pass(1);
  }
  return result;
}

/// The wait begins when the batch is ready: after its backoff, after linger.ms, or when it is full.
Instant Accumulator::overdue_at(const Queue& queue) const {
  if (queue.batches.empty() || muted(queue.batches.front().partition)) return kNever;
  const ProducerBatch& head = queue.batches.front();
  Instant ready_since = later(head.last_attempt, head.attempts > 0 ? head.backoff : config_.linger);
  if (head.attempts == 0 && (queue.length() > 1 || head.full())) {
    const RecordRun& last = head.runs.back();
    ready_since = std::min(ready_since, std::max(head.created, last.timestamp(last.count - 1)));
  }
  return later(later(ready_since, config_.client.request_timeout), 1ms);  // Kafka compares whole milliseconds with >
}

Instant Accumulator::next_overdue() const {
  Instant next = kNever;
  for (const std::uint32_t place : seen_.busy) next = std::min(next, overdue_at(queues_.nth(place)->second));
  return next;
}

std::vector<ProducerBatch> Accumulator::take_overdue(Instant now) {
  std::vector<ProducerBatch> overdue;
  if (now < next_overdue()) return overdue;
  for (auto& [tp, queue] : queues_)
    while (now >= overdue_at(queue)) pop_head(queue, overdue);
  return overdue;
}

}  // namespace kafkasim::core
