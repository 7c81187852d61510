// Adaptive partitioning of records without a key: a partition with a shorter queue is chosen more often (P-55, P-56).
#include <algorithm>
#include <limits>

#include "core/base/invariant.hpp"
#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {

void Accumulator::learn_leader(Queue& queue, TopicPartition tp, const ClientMetadata& metadata) {
  queue.leader = metadata.leader(tp);
  const std::span<const ClientMetadata::Lead> led = metadata.led_by(queue.leader.id);
  const auto entry = std::ranges::lower_bound(led, ClientMetadata::Lead{queue.leader.id, tp});
  queue.led_at = static_cast<std::uint32_t>(entry - led.begin());
  queue.led = static_cast<std::uint32_t>(led.size());
}

void Accumulator::renew_leaders(const ClientMetadata& metadata) {
  seen_.leaders = metadata.version();
  seen_.load_anew = true;
  seen_.ready_until = Instant::min();
  for (auto& [tp, queue] : queues_) learn_leader(queue, tp, metadata);
  for (auto& [topic, sticky] : sticky_) sticky.partitions = metadata.partition_count(topic);
}

/// Records the queue lengths as ready() sees them now. draw_partition() uses them as weights.
void Accumulator::see_load() {
  seen_.load_stale = false;
  if (seen_.load_anew) return see_whole_load();
  for (const std::uint32_t index : seen_.loaded) {
    Queue& queue = queues_.nth(index)->second;
    queue.load = std::min(queue.load, 0);
  }
  for (const std::uint32_t index : seen_.busy) {
    Queue& queue = queues_.nth(index)->second;
    if (queue.load != Queue::kPassedOver) queue.load = queue.length();
  }
  seen_.loaded = seen_.busy;
}

void Accumulator::see_whole_load() {
  // With an availability timeout, the load also changes with time.
  seen_.load_anew = config_.partitioner_availability_timeout > Duration::zero();
  seen_.loaded.clear();
  TopicId topic{};
  std::int32_t skipped_length = 0;  // as in Kafka, an empty queue after a skipped one gets the length of that one
  for (auto& [tp, queue] : queues_) {
    if (tp.topic != std::exchange(topic, tp.topic)) skipped_length = 0;
    queue.load = Queue::kPassedOver;
    if (!queue.leader.id.known()) continue;
    const bool skipped = queue.length() > 0 && silent(queue.leader.id);
    if (!skipped) queue.load = queue.length() > 0 ? queue.length() : skipped_length;
    if (queue.load > 0) seen_.loaded.push_back(queue.place);
    skipped_length = skipped ? queue.length() : 0;
  }
}

void Accumulator::see_latency(NodeId node, bool takes, Instant now) {
  Latency& latency = nodes_.try_emplace(node, Latency{now, now}).first->second;
  latency.ready = now;
  if (takes) latency.drained = now;
}

bool Accumulator::silent(NodeId node) const {
  if (nodes_.empty()) return false;
  const auto found = nodes_.find(node);
  return found != nodes_.end() &&
         found->second.ready - found->second.drained > config_.partitioner_availability_timeout;
}

std::int32_t Accumulator::draw_partition(TopicId topic, std::int32_t partitions, const ClientMetadata& metadata,
                                         Turn& turn) const {
  const auto random_below = [&](std::int32_t bound) {
    return static_cast<std::int32_t>(turn.choices.below(Choice::sticky_partition, static_cast<std::uint64_t>(bound)));
  };
  std::int32_t seen = 0, eligible = 0, shortest = std::numeric_limits<std::int32_t>::max(), longest = 0, batches = 0;
  const auto first = queues_.lower_bound({topic, 0});
  for (auto it = first; it != queues_.end() && it->first.topic == topic; ++it) {
    const std::int32_t load = it->second.load;
    seen += load == Queue::kUnseen ? 0 : 1;
    if (load < 0) continue;
    ++eligible;
    shortest = std::min(shortest, load);
    longest = std::max(longest, load);
    batches += load;
  }
  // The choice is uniform until every partition has had a batch, and while all queues have the same length.
  const bool known = config_.partitioner_adaptive && eligible > 0 && partitions > 1 && seen >= partitions;
  if (known && (shortest != longest || eligible != partitions)) {
    std::int32_t drawn = random_below(eligible * (longest + 1) - batches);
    for (auto it = first;; ++it) {
      if (it->second.load < 0) continue;
      const std::int32_t weight = longest + 1 - it->second.load;
      if (drawn < weight) return it->first.partition;
      drawn -= weight;
    }
  }
  const auto available = metadata.available(topic);
  if (!available.empty())
    return available[static_cast<std::size_t>(random_below(static_cast<std::int32_t>(available.size())))];
  const std::int32_t count = metadata.partition_count(topic);
  INVARIANT(count > 0, "a partition is drawn only for a known topic");
  return random_below(count);
}

}  // namespace kafkasim::core
