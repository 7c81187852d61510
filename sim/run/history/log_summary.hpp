// A summary of the batches that were dropped from a partition's log to save memory. Each batch is added once, in log
// order. A few numbers per segment let every checker give the same result as with the batches themselves.
#pragma once

#include <boost/container/deque.hpp>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct Payload;

/// Records of one producer. It is either several batches in the producer's order, merged, or one batch whose payload is
/// kept because the checkers need its individual records.
struct RecordSummary {
  HostIndex producer = 0;
  std::int64_t begin = 0, end = 0;  // the producer's record indices, as a half-open range
  std::int64_t count = 0;           // the number of records; the range may also span records of other partitions
  PayloadId payload;                // the id of the kept batch; otherwise the default, which belongs to no client
  Offset base_offset;               // of the first batch

  /// Whether this is a single batch whose payload is kept.
  bool kept() const { return payload.client >= 0; }
  /// The kept batch, with a record at each offset. Compacted logs are never summarized.
  Batch as_batch() const {
    Batch batch;
    batch.base_offset = base_offset;
    batch.set_records(static_cast<std::int32_t>(count));
    return batch;
  }
  friend bool operator==(const RecordSummary&, const RecordSummary&) = default;
  FIELDS(producer, begin, end, count, payload, base_offset)
};

/// The records between two offsets at which some replica starts a segment. Retention removes all of them or none.
struct SegmentSummary {
  Offset end;            // the offset after its last batch
  bool removed = false;  // retention has removed it from the leader's log
  std::vector<RecordSummary> records;
  friend bool operator==(const SegmentSummary&, const SegmentSummary&) = default;
  FIELDS(end, removed, records)
};

class LogSummary {
 public:
  /// Starts the next batch, which must be at or above end(). `starts_segment`: some replica starts a segment with it.
  void add_batch(const Batch& batch, bool starts_segment);
  /// Adds the records of the latest batch. `is_final` says that no later event can affect them. Returns true if their
  /// payload is no longer needed.
  bool add_records(HostIndex producer, PayloadId id, const Payload& payload, bool is_final);
  /// Forgets the segments below `start`, which retention has removed from every replica.
  void drop_below(Offset start) {
    while (!segments_.empty() && segments_.front().end <= start) segments_.pop_front();
  }

  /// The offset after the last batch that was added.
  Offset end() const { return end_; }
  const boost::container::deque<SegmentSummary>& segments() const { return segments_; }
  boost::container::deque<SegmentSummary>& segments() { return segments_; }

  friend bool operator==(const LogSummary&, const LogSummary&) = default;
  FIELDS(end_, segments_, latest_)

 private:
  struct Latest {
    std::int64_t record = 0;  // the index after the producer's latest record
    std::size_t summary = 0;  // its last one in the last segment, if that segment has one
    friend bool operator==(const Latest&, const Latest&) = default;
    FIELDS(record, summary)
  };

  Offset end_{0};
  boost::container::deque<SegmentSummary> segments_;
  DenseMap<HostIndex, Latest> latest_;
};

}  // namespace kafkasim::sim
