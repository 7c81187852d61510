// The partitions that one broker hosts, by topic and number.
#pragma once

#include <concepts>
#include <cstddef>
#include <utility>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/replication/partition.hpp"

namespace kafkasim::core {

/// References last until a partition is added or erased.
class PartitionTable {
 public:
  using Map = PartitionMap<Partition>;

  Partition* find(TopicPartition tp) { return const_cast<Partition*>(std::as_const(*this).find(tp)); }
  const Partition* find(TopicPartition tp) const {
    const Map::const_iterator found = partitions_.find(tp);
    return found == partitions_.end() ? nullptr : &found->second;
  }
  bool contains(TopicPartition tp) const { return partitions_.contains(tp); }
  Partition& at(TopicPartition tp) { return partitions_.at(tp); }

  Partition& add(TopicPartition tp, Partition partition) {
    INVARIANT(tp.topic.known() && tp.partition >= 0, "a hosted partition has a topic and a number");
    const auto [added, is_new] = partitions_.try_emplace(tp, std::move(partition));
    INVARIANT(is_new, "a partition is hosted once");
    return added->second;
  }
  void erase(TopicPartition tp) { partitions_.erase(tp); }
  void clear() { partitions_.clear(); }

  Map::iterator begin() { return partitions_.begin(); }
  Map::iterator end() { return partitions_.end(); }
  Map::const_iterator begin() const { return partitions_.begin(); }
  Map::const_iterator end() const { return partitions_.end(); }
  std::size_t size() const { return partitions_.size(); }

  FIELDS(partitions_)
  template <std::same_as<PartitionTable> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.partitions_ == b.partitions_;
  }

 private:
  Map partitions_;
};

}  // namespace kafkasim::core
