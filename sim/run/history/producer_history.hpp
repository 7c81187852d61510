// What is known of a producer: its batches, what became of its records, how long they took.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/history/payload_table.hpp"

namespace kafkasim::sim {

/// One batch of a producer, from the moment its records were fixed: all that the judge knows of it is found from here.
struct Payload {
  enum class State : std::uint8_t { pending, acked, failed } state = State::pending;
  bool resent = false;  // sent more than once: a copy may arrive late

  ErrorCode error = ErrorCode::NONE;  // of a failed one
  TopicPartition partition;
  std::int32_t size_bytes = 0;
  std::int32_t records = 0;
  std::optional<std::uint32_t> way;  // while it is under way: where LatencySplits has the stations that it has passed
  RecordRuns runs;
  Offset base_offset;  // of an acked one; unknown with acks=0
  Instant closed{};
  Instant done = kNever;  // acked or failed

  friend bool operator==(const Payload&, const Payload&) = default;
  FIELDS(state, partition, size_bytes, records, runs, error, base_offset, closed, done, resent, way)
};

/// Counters that exist per producer and per producer and partition.
struct RecordCounts {
  std::int64_t sent = 0;  // handed over (per partition: once its batch is fixed)
  std::int64_t acked = 0;
  std::int64_t failed = 0;   // rejected by send() included
  std::int64_t removed = 0;  // by retention or compaction
  friend bool operator==(const RecordCounts&, const RecordCounts&) = default;
  FIELDS(sent, acked, failed, removed)
};

/// Records in a row to one partition, in the order of hand-over: batches are fixed in another order than their records
/// came, so what is ahead of its turn waits.
class RunMeter {
 public:
  void add(TopicPartition tp, const RecordRun& records);
  /// Never got to a partition.
  void skip(const RecordRun& records) { add({}, records); }
  /// Length -> how often; the row that is still going on as far as it has come.
  std::map<std::int64_t, std::int64_t> lengths() const;
  friend bool operator==(const RunMeter&, const RunMeter&) = default;
  FIELDS(lengths_, ahead_, next_, partition_, records_)

 private:
  void take(std::int64_t first, std::int64_t end, TopicPartition tp);

  std::map<std::int64_t, std::int64_t> lengths_;                           // of rows that have ended
  std::map<std::int64_t, std::pair<std::int64_t, TopicPartition>> ahead_;  // first -> end, where to
  std::int64_t next_ = 0;
  TopicPartition partition_;  // of the row that goes on
  std::int64_t records_ = 0;
};

/// A batch that retention took from a replica's log.
struct Removal {
  Offset below;          // the log began there afterwards
  bool counted = false;  // it was the leader's
  friend bool operator==(const Removal&, const Removal&) = default;
  FIELDS(below, counted)
};

/// Records that no batch took along: send() refused them, or they lay in the buffer when their process ended.
struct UnsentRecords {
  TopicPartition partition;  // -1: none was chosen yet
  std::int64_t first = 0;
  std::int64_t count = 0;
  Instant since{};  // handed over
  Instant at{};
  ErrorCode error = ErrorCode::NONE;  // NONE: their process ended
  /// They had to do with that partition: it is theirs, or they waited to hear of their topic's partitions.
  bool concern(TopicPartition tp) const {
    return partition == tp || (partition == TopicPartition{tp.topic, -1} && error == ErrorCode::REQUEST_TIMED_OUT);
  }
  friend bool operator==(const UnsentRecords&, const UnsentRecords&) = default;
  FIELDS(partition, first, count, since, at, error)
};

/// Records of a producer in one partition that compaction has taken, by index.
struct CompactedAway {
  IntervalSet anywhere;  // from some replica's log
  IntervalSet counted;   // from the leader's
  friend bool operator==(const CompactedAway&, const CompactedAway&) = default;
  FIELDS(anywhere, counted)
};

struct ProducerHistory {
  RecordCounts counts;
  PartitionMap<RecordCounts> by_partition;
  std::int64_t retries = 0;
  std::map<ErrorCode, std::int64_t> errors;      // per batch, read or self-made
  std::map<ErrorCode, std::int64_t> exceptions;  // per record or call, by the error that became the exception
  std::int64_t batches = 0;                      // first sends
  std::map<std::int64_t, std::int64_t> batch_records, batch_bytes;  // size -> batches of that size
  RunMeter runs;
  LatencyHistogram latency;
  LatencyHistogram blocked;  // of the calls of send() that waited
  GapMeter gap;
  PartitionMap<GapMeter> gap_by_partition;
  PayloadTable<Payload> payloads;
  std::int64_t open_batches = 0;  // of them: its latest process has no answer yet
  std::map<PayloadId, Removal> removed;
  std::map<TopicPartition, CompactedAway> compacted;
  std::int64_t split_records = 0;  // of a batch that was too large, whose parts are about to be told
  std::vector<UnsentRecords> unsent;
  std::int64_t not_taken = 0;  // due, but the application stood in another send() until its traffic or process ended
  Instant first_sent = kNever;
  Instant last_acked = kStart;
  ProducerEpoch epoch;
  friend bool operator==(const ProducerHistory&, const ProducerHistory&) = default;
  FIELDS(counts, by_partition, retries, errors, exceptions, batches, batch_records, batch_bytes, runs, latency, blocked,
         gap, gap_by_partition, payloads, open_batches, removed, compacted, split_records, unsent, not_taken,
         first_sent, last_acked, epoch)
};

}  // namespace kafkasim::sim
