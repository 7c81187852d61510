// Frees what a pipeline's producer knows of its outputs, once the check of effects needs only one time of each.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "core/protocol/batch.hpp"
#include "sim/run/history/processing_state.hpp"

namespace kafkasim::sim {

struct EmptiedBatch;
struct World;

/// The records of one batch that a pipeline wrote. It is empty for the batches of other producers.
class OutputBatch {
 public:
  OutputBatch(World& world, TopicPartition tp, PayloadId id);

  /// The producer's index of each record, and its input.
  const std::vector<std::pair<std::int64_t, RecordOrigin>>& outputs() const { return outputs_; }
  /// Whether the check needs the whole batch, because one of its inputs may have another output.
  bool must_stay() const;
  /// Call it after the history has forgotten the batch.
  void forget();

 private:
  World& world_;
  TopicId topic_;
  HostIndex producer_ = 0, member_ = 0;
  Instant acked_ = kNever;
  std::vector<std::pair<std::int64_t, RecordOrigin>> outputs_;
};

/// The changelog records of some batches that compaction has emptied.
class StoreUpdates {
 public:
  StoreUpdates(World& world, std::span<const EmptiedBatch> batches);
  /// Frees the keys and counts of those batches that the history has forgotten since.
  void forget_unknown();

 private:
  World& world_;
  std::vector<PayloadId> batches_;
  RecordRuns runs_;  // one for each element of batches_
};

}  // namespace kafkasim::sim
