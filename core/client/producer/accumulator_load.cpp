// Which partition the next keyless records go to: the shorter its queue, the likelier (P-55, P-56).
#include <algorithm>
#include <limits>

#include "core/base/invariant.hpp"
#include "core/client/producer/accumulator.hpp"

namespace kafkasim::core {

void Accumulator::learn_leader(Queue& queue, TopicPartition tp, const ClientMetadata& metadata) {
  queue.leader = metadata.leader(tp);
  const std::span<const ClientMetadata::Lead> led = metadata.led_by(queue.leader.id);
  const auto its = std::lower_bound(led.begin(), led.end(), ClientMetadata::Lead{queue.leader.id, tp});
  queue.led_at = static_cast<std::uint32_t>(its - led.begin());
  queue.led = static_cast<std::uint32_t>(led.size());
}

void Accumulator::renew_leaders(const ClientMetadata& metadata) {
  seen_.leaders = metadata.version();
  seen_.load_anew = true;
  seen_.ready_until = Instant::min();
  for (auto& [tp, queue] : queues_) learn_leader(queue, tp, metadata);
  for (auto& [topic, sticky] : sticky_) sticky.partitions = metadata.partition_count(topic);
}

/// The draws go by the queues as ready() sees them now.
void Accumulator::see_load() {
  seen_.load_stale = false;
  if (seen_.load_anew) return see_whole_load();
  for (const std::uint32_t place : seen_.loaded) {
    Queue& queue = queues_.nth(place)->second;
    queue.load = std::min(queue.load, 0);
  }
  for (const std::uint32_t place : seen_.busy) {
    Queue& queue = queues_.nth(place)->second;
    if (queue.load != Queue::kPassedOver) queue.load = queue.length();
  }
  seen_.loaded = seen_.busy;
}

void Accumulator::see_whole_load() {
  seen_.load_anew = config_.partitioner_availability_timeout > Duration::zero();  // time alone changes it
  seen_.loaded.clear();
  TopicId topic{};
  std::int32_t left_over = 0;  // an empty queue behind one that is passed over counts as that one, as in Kafka
  for (auto& [tp, queue] : queues_) {
    if (tp.topic != std::exchange(topic, tp.topic)) left_over = 0;
    queue.load = Queue::kPassedOver;
    if (!queue.leader.id.known()) continue;
    const bool passed_over = queue.length() > 0 && silent(queue.leader.id);
    if (!passed_over) queue.load = queue.length() > 0 ? queue.length() : left_over;
    if (queue.load > 0) seen_.loaded.push_back(queue.place);
    left_over = passed_over ? queue.length() : 0;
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
  const auto below = [&](std::int32_t bound) {
    return static_cast<std::int32_t>(turn.choices.below(Choice::sticky_partition, static_cast<std::uint64_t>(bound)));
  };
  std::int32_t seen = 0, open = 0, shortest = std::numeric_limits<std::int32_t>::max(), longest = 0, batches = 0;
  const auto first = queues_.lower_bound({topic, 0});
  for (auto at = first; at != queues_.end() && at->first.topic == topic; ++at) {
    const std::int32_t load = at->second.load;
    seen += load == Queue::kUnseen ? 0 : 1;
    if (load < 0) continue;
    ++open;
    shortest = std::min(shortest, load);
    longest = std::max(longest, load);
    batches += load;
  }
  // Until every partition has had a batch the draw is uniform, and so it is when their queues are alike.
  const bool known = config_.partitioner_adaptive && open > 0 && partitions > 1 && seen >= partitions;
  if (known && (shortest != longest || open != partitions)) {
    std::int32_t drawn = below(open * (longest + 1) - batches);
    for (auto at = first;; ++at) {
      if (at->second.load < 0) continue;
      const std::int32_t weight = longest + 1 - at->second.load;
      if (drawn < weight) return at->first.partition;
      drawn -= weight;
    }
  }
  const auto available = metadata.available(topic);
  if (!available.empty())
    return available[static_cast<std::size_t>(below(static_cast<std::int32_t>(available.size())))];
  const std::int32_t count = metadata.partition_count(topic);
  INVARIANT(count > 0, "a partition is drawn only for a known topic");
  return below(count);
}

}  // namespace kafkasim::core
