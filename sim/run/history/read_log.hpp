// What a partition's log held before the replicas forgot it: read once by the judge, in log order, and kept in a few
// numbers for each segment, so that every rule comes out as if the batches were still there.
#pragma once

#include <boost/container/deque.hpp>
#include <cstdint>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct Payload;

/// Records of one producer, stored in its own order: those of several batches in one, or a batch whose payload is kept
/// because its records have to be told apart at the end.
struct ReadRecords {
  HostIndex producer = 0;
  std::int64_t begin = 0, end = 0;  // indices: the first one, and after the last one
  std::int64_t count = 0;
  PayloadId payload;  // of a single batch that is kept; else a broker's

  bool kept() const { return payload.client >= 0; }
  /// The kept batch with a record at each offset: what compaction has been at is never read here.
  Batch whole() const {
    Batch batch;
    batch.set_records(static_cast<std::int32_t>(count));
    return batch;
  }
  friend bool operator==(const ReadRecords&, const ReadRecords&) = default;
  FIELDS(producer, begin, end, count, payload)
};

/// What lies between two offsets at which some replica's segment begins: retention takes all of it or nothing.
struct ReadSegment {
  Offset end;
  bool removed = false;  // from the leader's log
  std::vector<ReadRecords> records;
  friend bool operator==(const ReadSegment&, const ReadSegment&) = default;
  FIELDS(end, removed, records)
};

class ReadLog {
 public:
  /// The next batch of the log, at or above end(). `opens`: some replica's segment begins with it.
  void pass(const Batch& batch, bool opens);
  /// The records of the batch just passed. True: their payload is needed no more. `settled`: nothing that is
  /// still to come can concern its records.
  bool add(HostIndex producer, PayloadId id, const Payload& payload, bool settled);
  /// Retention took from every replica what lies below `start`.
  void drop_below(Offset start) {
    while (!segments_.empty() && segments_.front().end <= start) segments_.pop_front();
  }

  Offset end() const { return end_; }
  const boost::container::deque<ReadSegment>& segments() const { return segments_; }
  boost::container::deque<ReadSegment>& segments() { return segments_; }

  friend bool operator==(const ReadLog&, const ReadLog&) = default;
  FIELDS(end_, segments_, latest_)

 private:
  Offset end_{0};
  boost::container::deque<ReadSegment> segments_;
  DenseMap<HostIndex, std::int64_t> latest_;  // index after a producer's latest record so far
};

}  // namespace kafkasim::sim
