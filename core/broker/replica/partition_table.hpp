// The partitions that one broker hosts, by topic and number.
#pragma once

#include <boost/container/flat_map.hpp>
#include <boost/container/vector.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/replication/partition.hpp"

namespace kafkasim::core {

/// A sorted vector with an index by topic and number, as every fetch looks all its partitions up. References last until
/// a partition is added or erased.
class PartitionTable {
 public:
  using Map = boost::container::flat_map<TopicPartition, Partition>;

  Partition* find(TopicPartition tp) { return const_cast<Partition*>(std::as_const(*this).find(tp)); }
  const Partition* find(TopicPartition tp) const {
    const auto topic = static_cast<std::size_t>(tp.topic.value());
    const auto number = static_cast<std::size_t>(tp.partition);
    if (topic >= places_.size() || number >= places_[topic].size()) return nullptr;
    const std::uint32_t place = places_[topic][number];
    return place == kNowhere ? nullptr : &partitions_.nth(place)->second;
  }
  bool contains(TopicPartition tp) const { return find(tp) != nullptr; }

  Partition& at(TopicPartition tp) {
    Partition* found = find(tp);
    INVARIANT(found != nullptr, "the partition is hosted here");
    return *found;
  }

  Partition& add(TopicPartition tp, Partition partition);
  void erase(TopicPartition tp);
  void clear() {
    partitions_.clear();
    places_.clear();
  }

  Map::iterator begin() { return partitions_.begin(); }
  Map::iterator end() { return partitions_.end(); }
  Map::const_iterator begin() const { return partitions_.begin(); }
  Map::const_iterator end() const { return partitions_.end(); }
  std::size_t size() const { return partitions_.size(); }

  FIELDS(partitions_)
  NOT_STATE(places_)                            // an index of partitions_
  template <std::same_as<PartitionTable> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.partitions_ == b.partitions_;
  }

 private:
  static constexpr std::uint32_t kNowhere = 0xffff'ffff;

  std::uint32_t& place(TopicPartition tp);
  // Those from `first` on have moved.
  void renumber(std::size_t first);

  Map partitions_;
  boost::container::vector<boost::container::vector<std::uint32_t>>
      places_;  // by topic and number: where in partitions_
};

}  // namespace kafkasim::core
