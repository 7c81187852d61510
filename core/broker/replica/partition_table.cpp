#include "core/broker/replica/partition_table.hpp"

namespace kafkasim::core {

Partition& PartitionTable::add(TopicPartition tp, Partition partition) {
  INVARIANT(tp.topic.known() && tp.partition >= 0, "a hosted partition has a topic and a number");
  const auto [it, inserted] = partitions_.emplace(tp, std::move(partition));
  INVARIANT(inserted, "a partition is hosted once");
  renumber(partitions_.index_of(it));
  return it->second;
}

void PartitionTable::erase(TopicPartition tp) {
  const auto it = partitions_.find(tp);
  if (it == partitions_.end()) return;
  place(tp) = kNowhere;
  renumber(partitions_.index_of(partitions_.erase(it)));
}

std::uint32_t& PartitionTable::place(TopicPartition tp) {
  const auto topic = static_cast<std::size_t>(tp.topic.value());
  const auto number = static_cast<std::size_t>(tp.partition);
  if (topic >= places_.size()) places_.resize(topic + 1);
  if (number >= places_[topic].size()) places_[topic].resize(number + 1, kNowhere);
  return places_[topic][number];
}

void PartitionTable::renumber(std::size_t first) {
  for (std::size_t i = first; i < partitions_.size(); ++i)
    place(partitions_.nth(i)->first) = static_cast<std::uint32_t>(i);
}

}  // namespace kafkasim::core
