// Finds the records that a consumer can still ask for or receive. The garbage collection keeps them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::sim {

struct World;

using LeastOffsets = IdMap<TopicPartition, Offset>;

/// Lowers the offset of the partition to `to`, if that is known.
void lower(LeastOffsets& offsets, TopicPartition tp, Offset to);

/// It is valid until the next event.
class ReaderNeeds {
 public:
  explicit ReaderNeeds(const World& world);

  /// The first offset of the partition that a consumer or a request may need, but at most `bound`.
  Offset first_needed(TopicPartition tp, Offset bound) const;

 private:
  const World& world_;
  LeastOffsets named_;
  std::set<std::string> later_topics_;
  // A cache of the groups that subscribe to a topic, or that have fixed partitions of any topic.
  mutable IdMap<TopicId, std::vector<std::int32_t>> readers_;
};

/// The batches in responses to consumers, and in their buffers.
std::set<PayloadId> batches_for_consumers(const World& world);
/// The batches that poll() has returned, and whose records the history must identify when they are processed.
std::set<PayloadId> polled_batches(const World& world);

}  // namespace kafkasim::sim
