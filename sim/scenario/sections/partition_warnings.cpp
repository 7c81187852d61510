// Warns of numbers of partitions that exhaust a broker's memory maps or a producer's buffer.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kMaxMapCount = 65'530;  // the default of vm.max_map_count on Linux
constexpr std::int64_t kMapsPerSegment = 2;    // the offset index and the time index

// The simulator models no memory maps, so the run continues where a real broker would fail.
void warn_of_memory_maps(Context& context, const Scenario& scenario) {
  const std::int64_t brokers = std::max(1, scenario.cluster.brokers);
  std::int64_t replicas = 0;
  for (const TopicSpec& topic : scenario.topics) {
    replicas += std::int64_t{topic.partitions} * topic.replication_factor;
    const std::int64_t per_broker = replicas / brokers;
    if (per_broker * kMapsPerSegment <= kMaxMapCount) continue;
    context.warning(topic.place, "with this topic, a broker has " + std::to_string(per_broker) +
                                     " replicas. Each log segment needs 2 memory maps, and a real broker fails when it "
                                     "reaches vm.max_map_count (65530 by default); raise that limit or add brokers");
    return;
  }
}

// The Java producer reserves batch.size bytes for each partition that has unsent records. Only records with keys or
// with a round-robin partitioner go to many partitions at once.
void warn_of_small_buffers(Context& context, const Scenario& scenario) {
  constexpr std::int64_t kManyPartitions = 100;
  std::map<std::string, std::int64_t> partitions_of;
  for (const TopicSpec& topic : scenario.topics) partitions_of[topic.name] = topic.partitions;
  for (const ProducerSpec& producer : scenario.producers) {
    const ProducerConfig& config = producer.config;
    const std::size_t slash = producer.name.find('/');
    const bool is_copy = slash != std::string::npos && producer.name.substr(slash) != "/1";
    if (is_copy || config.client.is_librdkafka() || config.batch_size <= 0) continue;
    const bool round_robin = producer.partition.kind == PartitionChoice::Kind::round_robin;
    std::int64_t partitions = 0;
    for (const std::string& topic : producer.topics)
      partitions += round_robin ? partitions_of[topic] : std::min(partitions_of[topic], producer.key.keys);
    const std::int64_t batches = config.buffer_memory / config.batch_size;
    if (partitions <= std::max(batches, kManyPartitions)) continue;
    context.warning(producer.place,
                    fmt::format("this producer writes to up to {} partitions, but buffer.memory holds only {} batches "
                                "of batch.size, so send() can block; raise buffer.memory or lower batch.size",
                                partitions, batches));
  }
}

}  // namespace

void warn_of_many_partitions(Context& context, const Scenario& scenario) {
  warn_of_memory_maps(context, scenario);
  warn_of_small_buffers(context, scenario);
}

}  // namespace kafkasim::sim
