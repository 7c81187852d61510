#include "core/broker/replica/idle_partitions.hpp"

#include <cstddef>
#include <span>

#include "core/base/ids.hpp"
#include "core/protocol/data_messages.hpp"

namespace kafkasim::core {

void IdlePartitions::add(TopicPartition tp, LeaderEpoch epoch, Offset end) {
  const auto topic = static_cast<std::size_t>(tp.topic.value()), partition = static_cast<std::size_t>(tp.partition);
  if (topic >= topics_.size()) topics_.resize(topic + 1);
  if (partition >= topics_[topic].size()) topics_[topic].resize(partition + 1);
  topics_[topic][partition] = {end, epoch};
}

std::size_t IdlePartitions::skip(std::span<const FetchRequest::Partition> request, std::size_t index) const {
  while (index < request.size()) {
    const TopicId topic = request[index].partition.topic;
    if (static_cast<std::size_t>(topic.value()) >= topics_.size()) break;
    const std::span<const Entry> entries = topics_[static_cast<std::size_t>(topic.value())];
    for (; index < request.size() && request[index].partition.topic == topic; ++index) {
      const FetchRequest::Partition& part = request[index];
      const auto number = static_cast<std::size_t>(part.partition.partition);
      if (number >= entries.size()) return index;
      const auto [end, epoch] = entries[number];
      if (!end.known() || end != part.fetch_offset || end != part.high_watermark || epoch != part.current_leader_epoch)
        return index;
    }
  }
  return index;
}

}  // namespace kafkasim::core
