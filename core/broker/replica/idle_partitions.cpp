#include "core/broker/replica/idle_partitions.hpp"

#include <cstddef>

#include "core/base/ids.hpp"

namespace kafkasim::core {

void IdlePartitions::add(TopicPartition tp, LeaderEpoch epoch, Offset end) {
  const auto topic = static_cast<std::size_t>(tp.topic.value()), partition = static_cast<std::size_t>(tp.partition);
  if (topic >= topics_.size()) topics_.resize(topic + 1);
  if (partition >= topics_[topic].size()) topics_[topic].resize(partition + 1);
  topics_[topic][partition] = {end, epoch};
}

}  // namespace kafkasim::core
