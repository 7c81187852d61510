// The partitions that a broker leads and in which every record is readable. A consumer's fetch looks them up in this
// small table, so it reads the state of a partition only if that has changed.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/base/ids.hpp"
#include "core/protocol/data_messages.hpp"

namespace kafkasim::core {

/// It is a cache, so all tables are equal.
class IdlePartitions {
 public:
  /// The log end offset, the high watermark and the last stable offset are all `end`.
  void add(TopicPartition tp, LeaderEpoch epoch, Offset end);
  void remove(TopicPartition tp) {
    const auto topic = static_cast<std::size_t>(tp.topic.value()), partition = static_cast<std::size_t>(tp.partition);
    if (topic < topics_.size() && partition < topics_[topic].size()) topics_[topic][partition] = {};
  }
  void clear() { topics_.clear(); }
  /// The first index from `index` on that is not an idle partition whose end the consumer has reached and knows.
  std::size_t skip(std::span<const FetchRequest::Partition> request, std::size_t index) const;

  friend bool operator==(const IdlePartitions& /*a*/, const IdlePartitions& /*b*/) { return true; }

 private:
  struct Entry {
    Offset end;
    LeaderEpoch epoch;
  };

  std::vector<std::vector<Entry>> topics_;
};

}  // namespace kafkasim::core
