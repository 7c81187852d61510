// The logs that count at the end of a run, each with its deleted part, and the copies of batches that they include.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/small_vector.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/history/log_copies.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct Payload;
struct ProducerHistory;

struct FinalLog {
  LogOutline outline;
  const core::Log* log = nullptr;  // null if its topic was deleted, or if no replica has it
  std::int64_t start = 0;          // the records below it are deleted
  bool is_current = false;         // otherwise its topic was deleted
  IntervalSet aborted_in_log;      // by its own markers, if it may have lost the marker that came first
};

struct FinalCopy {
  const FinalLog* log = nullptr;
  StoredCopy copy;
};

class FinalLogs {
 public:
  explicit FinalLogs(const View& view) : view_{view} {}

  /// The logs of deleted topics with this name, the oldest first, and then the current one.
  const std::vector<FinalLog>& of(TopicPartition tp);
  /// The copies of a batch that a final log has or had, in the order of their appends.
  SmallVector<FinalCopy, 1> copies(const ProducerHistory& producer, PayloadId id, const Payload& payload);

 private:
  View view_;
  std::map<TopicPartition, std::vector<FinalLog>> logs_;
};

/// Whether `damage` has left no replica from which the batch at this offset of `log` can be read. Such a batch is lost.
bool has_no_readable_copy(const View& view, TopicPartition tp, const core::Log& log, Offset offset);

struct WrittenBatch {
  HostIndex producer = 0;
  const Payload* payload = nullptr;
  StoredCopy stored;
  AppendNumber topic = 0;  // LogOutline::after, which tells topics with the same name apart

  /// It has the base offset and all records.
  Batch header() const;
};

/// The known batches that the final logs have or had, in the order of each log.
std::map<TopicPartition, std::vector<WrittenBatch>> written_batches(const View& view);

}  // namespace kafkasim::sim
