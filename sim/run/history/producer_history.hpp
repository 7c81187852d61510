// The history of a producer: its batches, the outcome of its records, and their latency.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/history/deliveries/late_sends.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/history/log_copies.hpp"
#include "sim/run/history/payload_table.hpp"

namespace kafkasim::sim {

/// One batch of a producer, from the time when it was closed. The checkers find all facts about the batch here.
struct Payload {
  enum class State : std::uint8_t { pending, acked, failed } state = State::pending;
  bool resent = false;      // sent more than once, so a duplicate may arrive late
  bool superseded = false;  // a real client has sent its records again in another batch

  ErrorCode error = ErrorCode::NONE;  // why the batch failed
  TopicPartition partition;
  std::int32_t size_bytes = 0;
  std::int32_t records = 0;
  /// The index of its timestamps in LatencySplits, While the batch is in flight..
  std::optional<std::uint32_t> split_slot;
  RecordRuns runs;        // the producer's indices of the records
  Offset base_offset;     // set when the batch is acknowledged; unknown with acks=0
  Instant closed{};       // when the batch stopped accepting records
  Instant done = kNever;  // when the batch was acknowledged or failed
  std::int64_t position = 0;  // the records in the producer's earlier batches for this partition
  StoredCopy copy;            // the first one; ProducerHistory has the others

  friend bool operator==(const Payload&, const Payload&) = default;
  FIELDS(state, partition, size_bytes, records, runs, error, base_offset, closed, done, resent, superseded, split_slot,
         position, copy)
};

/// Counters that exist per producer and per producer and partition.
struct RecordCounts {
  std::int64_t sent = 0;  // passed to send(); per partition, a record counts when its batch is closed
  std::int64_t acked = 0;
  std::int64_t failed = 0;   // includes records that send() rejected
  std::int64_t removed = 0;  // by retention or compaction
  std::int64_t batched = 0;  // only per partition: the records in closed batches
  friend bool operator==(const RecordCounts&, const RecordCounts&) = default;
  FIELDS(sent, acked, failed, removed, batched)
};

/// Measures runs of consecutive records that go to the same partition, in the order of the send() calls. Batches are
/// closed in a different order, so records that are reported early are buffered.
class RunMeter {
 public:
  void add(TopicPartition tp, const RecordRun& records);
  /// Reports records that never got a partition.
  void skip(const RecordRun& records) { add({}, records); }
  /// The number of runs of each length. The current run counts with its length so far.
  std::map<std::int64_t, std::int64_t> lengths() const;
  friend bool operator==(const RunMeter&, const RunMeter&) = default;
  FIELDS(lengths_, ahead_, next_, partition_, records_)

 private:
  void take(std::int64_t first, std::int64_t end, TopicPartition tp);

  std::map<std::int64_t, std::int64_t> lengths_;                           // finished runs
  std::map<std::int64_t, std::pair<std::int64_t, TopicPartition>> ahead_;  // first index -> end index and partition
  std::int64_t next_ = 0;
  TopicPartition partition_;  // the partition of the current run
  std::int64_t records_ = 0;
};

/// A batch that retention removed from a replica's log.
struct Removal {
  Offset below;          // the log start offset after the removal
  bool counted = false;  // it was removed from the leader's log
  friend bool operator==(const Removal&, const Removal&) = default;
  FIELDS(below, counted)
};

/// Records that never were in a closed batch: send() rejected them, or they were buffered when their process ended.
struct UnsentRecords {
  TopicPartition partition;  // partition -1 if none was chosen yet
  std::int64_t first = 0;    // the producer's index of the first record
  std::int64_t count = 0;
  Instant since{};                    // when they were passed to send()
  Instant at{};                       // when they failed, or their process ended
  ErrorCode error = ErrorCode::NONE;  // NONE if their process ended
  Duration spacing{};                 // between their calls of send()
  /// Whether the records were meant for `tp`, or timed out while they waited for the metadata of its topic.
  bool affects(TopicPartition tp) const {
    const bool timed_out = error == ErrorCode::REQUEST_TIMED_OUT || error == ErrorCode::LOCAL_MSG_TIMED_OUT;
    return partition == tp || (partition == TopicPartition{tp.topic, -1} && timed_out);
  }
  friend bool operator==(const UnsentRecords&, const UnsentRecords&) = default;
  FIELDS(partition, first, count, since, at, error, spacing)
};

/// The indices of a producer's records that compaction, or DeleteRecords within a batch, removed from one partition.
struct CompactedIndices {
  IntervalSet anywhere;  // removed from any replica's log
  IntervalSet counted;   // removed from the leader's log
  friend bool operator==(const CompactedIndices&, const CompactedIndices&) = default;
  FIELDS(anywhere, counted)
};

/// What remains of a batch that retention has removed while a member still processes its records.
struct PolledBatch {
  std::int64_t position = 0;
  RecordRuns runs;
  friend bool operator==(const PolledBatch&, const PolledBatch&) = default;
  FIELDS(position, runs)
};

struct ProducerHistory {
  RecordCounts counts;
  PartitionMap<RecordCounts> by_partition;
  std::int64_t retries = 0;
  std::int64_t splits = 0;
  std::map<ErrorCode, std::int64_t> errors;      // per batch; from a broker or raised by the client
  std::map<ErrorCode, std::int64_t> exceptions;  // per record or call, by the error that became the exception
  std::int64_t batches = 0;                      // retries do not count
  std::map<std::int64_t, std::int64_t> batch_records, batch_bytes;  // size -> batches of that size
  RunMeter runs;
  LatencyHistogram latency;
  LatencyHistogram blocked;  // the duration of the send() calls that blocked
  GapMeter gap;              // write outages
  LateSends late;
  std::optional<LatencyHistogram> latency_from_due;  // it begins as a copy of `latency` when a send is first late
  PartitionMap<GapMeter> gap_by_partition;
  PayloadTable<Payload> payloads;
  std::int64_t open_batches = 0;  // the batches for which the current process still awaits a response
  IdMap<PayloadId, Removal> removed;
  IdMap<TopicPartition, CompactedIndices> compacted;
  std::int64_t split_records = 0;  // the records of an oversized batch whose parts have not been reported yet
  std::int64_t split_position = 0;  // the position of its next part
  IdMap<PayloadId, Payload> split_after_retry;  // a log may hold an earlier attempt of these batches
  std::map<PayloadId, std::vector<StoredCopy>> further_copies;
  PartitionMap<AppendOrder> append_order;
  // Only with `may_resend`: the indices of the records in batches and in `unsent`, and those that were there twice.
  IntervalSet indices, repeated_indices;
  std::string forwards_for;  // the group whose failed records it sends to retry and dead letter topics
  IdMap<TopicId, IntervalSet> forgotten_copies;  // the indices of such records in forgotten batches
  bool runs_in_member = false;  // it sends what a consumer or a pipeline has received
  IdMap<PayloadId, PolledBatch> polled;
  std::vector<UnsentRecords> unsent;
  std::int64_t not_taken = 0;  // due, but an earlier send() blocked until the traffic or the process ended
  IntervalSet resent_while_pending;  // the records that the application sent again because they had no result yet
  std::int64_t pending_resends = 0;  // the calls of send() that this took
  Instant first_sent = kNever;
  Instant last_acked = kStart;
  ProducerEpoch epoch;
  bool outside = false;  // a real application: its requests do not show when records wait or fail
  bool may_resend = false;           // its application can pass a record to send() a second time
  bool keeps_keys_together = false;  // each of its keys has one partition
  friend bool operator==(const ProducerHistory&, const ProducerHistory&) = default;
  FIELDS(counts, by_partition, retries, errors, exceptions, batches, batch_records, batch_bytes, runs, latency, blocked,
         gap, gap_by_partition, payloads, open_batches, removed, compacted, split_records, unsent, not_taken,
         first_sent, last_acked, epoch, splits, split_after_retry, outside, may_resend, keeps_keys_together, polled,
         resent_while_pending, pending_resends, split_position, further_copies, append_order, indices, repeated_indices,
         forwards_for, forgotten_copies, runs_in_member, late, latency_from_due)
};

}  // namespace kafkasim::sim
