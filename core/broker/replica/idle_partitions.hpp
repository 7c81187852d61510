// The partitions that a broker leads and in which every record is readable. A consumer's fetch looks them up in this
// small table, so it reads the state of a partition only if that has changed.
#pragma once

#include <cstddef>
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
    if (const Entry* known = find(tp)) *const_cast<Entry*>(known) = {};
  }
  void clear() { topics_.clear(); }
  /// Whether the consumer has read the partition to its end, and knows that.
  bool has_nothing_for(const FetchRequest::Partition& request) const {
    const Entry* known = find(request.partition);
    return known != nullptr && known->end.known() && known->end == request.fetch_offset &&
           known->end == request.high_watermark && known->epoch == request.current_leader_epoch;
  }

  friend bool operator==(const IdlePartitions& /*a*/, const IdlePartitions& /*b*/) { return true; }

 private:
  struct Entry {
    Offset end;
    LeaderEpoch epoch;
  };

  const Entry* find(TopicPartition tp) const {
    const auto topic = static_cast<std::size_t>(tp.topic.value()), partition = static_cast<std::size_t>(tp.partition);
    return topic < topics_.size() && partition < topics_[topic].size() ? &topics_[topic][partition] : nullptr;
  }

  std::vector<std::vector<Entry>> topics_;
};

}  // namespace kafkasim::core
