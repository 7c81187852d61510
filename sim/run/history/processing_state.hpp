// The state of a consumer application that tracks each record. It does so if it can fail on records, uses worker
// threads, deduplicates, or is a pipeline. sim/run/workload/record_processing.hpp has the code that acts on it.
#pragma once

#include <boost/container/deque.hpp>
#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/history/deliveries/record_id.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// The source of a record: a producer of the scenario, or the preload of a partition.
struct RecordSource {
  HostIndex producer = 0;
  TopicPartition preloaded;  // if it is known, the source is this partition's preload and `producer` is unused
  friend bool operator==(const RecordSource&, const RecordSource&) = default;
  friend auto operator<=>(const RecordSource&, const RecordSource&) = default;
  FIELDS(producer, preloaded)
};

/// A record in the ledger of a group. A copy in one of the group's retry topics has the entry of its original.
struct LedgerEntry {
  TopicPartition partition;
  RecordId id = 0;
  friend bool operator==(const LedgerEntry&, const LedgerEntry&) = default;
  FIELDS(partition, id)
};

/// The first record of a chain of pipelines and dead letter topics, and the route from there. A group takes records
/// with the same lineage for one record. The outputs of two pipelines for one input have different routes.
struct RecordLineage {
  RecordSource source;
  std::int64_t number = 0;  // the index of the first record at its source
  Duration sent{};          // its send(), from time 0
  std::uint64_t route = 0;  // a hash of the groups that have forwarded it and of their topics; 0 for the first record
  bool is_forwarded() const { return route != 0; }
  friend bool operator==(const RecordLineage&, const RecordLineage&) = default;
  FIELDS(source, number, sent, route)
};

/// The identity of a record for applications. It stays the same if the record is stored twice, or is sent to a retry or
/// dead letter topic. The output of a pipeline is a new record, and only its lineage refers to the input.
struct RecordOrigin {
  RecordSource source;
  std::int64_t number = 0;   // the index of the record at its source
  TopicPartition partition;  // where it was first consumed; this defines the order within its key
  Offset offset;
  std::int32_t failures = 0;  // the failed attempts so far, in all topics
  LeaderEpoch epoch{};        // after a truncation, another record can have the same offset, but not the same epoch
  Duration sent{};            // its send(), from time 0; it is no Instant, because a skipped idle period can move those
  LedgerEntry entry{};
  RecordLineage lineage{};
  friend bool operator==(const RecordOrigin&, const RecordOrigin&) = default;
  FIELDS(source, number, partition, offset, failures, epoch, sent, entry, lineage)
};

/// A record that poll() has returned and that the application has not finished processing.
struct UnprocessedRecord {
  TopicPartition partition;
  Offset offset;
  RecordOrigin origin;
  std::int32_t failures = 0;  // the failed attempts since poll() returned it
  RecordId id = 0;
  friend bool operator==(const UnprocessedRecord&, const UnprocessedRecord&) = default;
  FIELDS(partition, offset, origin, failures, id)
};

/// A thread that processes records. Unless it is idle, it works on the first record of its queue.
struct WorkerThread {
  /// `sending`: it waits for the response to a send to a retry or dead letter topic. `sent`: that send succeeded.
  /// `send_failed`: that send failed and will be repeated.
  enum class State : std::uint8_t { idle, processing, backing_off, sending, sent, send_failed };
  State state = State::idle;
  Instant until = kNever;    // when the state ends; kNever if the thread is idle or waits for a response
  std::int64_t number = -1;  // the producer's index of the record that is being sent
  TopicId to;                // the topic to which it is being sent
  boost::container::deque<UnprocessedRecord> queue;
  friend bool operator==(const WorkerThread&, const WorkerThread&) = default;
  FIELDS(state, until, number, to, queue)
};

/// The records of one partition that poll() has returned and that are not finished.
struct OpenRecords {
  std::multiset<std::int64_t> offsets;  // an offset can occur twice after a rebalance
  std::int64_t end = 0;                 // the offset after the last returned record
  std::int64_t committed = 0;           // the offset that the application last asked to commit
  std::int64_t own_commit = -1;         // the offset that a worker has asked to commit since the last poll(), or -1
  LeaderEpoch epoch;
  /// All records below this offset are finished.
  std::int64_t done() const { return offsets.empty() ? end : *offsets.begin(); }
  friend bool operator==(const OpenRecords&, const OpenRecords&) = default;
  FIELDS(offsets, end, committed, own_commit, epoch)
};

/// The state of a pipeline's loop with regard to the producer in its process.
struct PipelineWork {
  bool open = false;                    // a transaction is open
  bool offsets_sent = false;            // the transaction has the offsets of the processed records
  bool aborting = false;                // the transaction is being aborted
  bool idle = false;                    // the last poll() returned no records
  bool fatal = false;                   // after an error, the application can only call close()
  std::int64_t records = 0;             // the records processed in the transaction
  Instant since{};                      // when the transaction began
  std::int64_t in_flight = 0;           // outputs that await a response
  std::vector<std::int64_t> to_resend;  // the indices of outputs that failed and will be sent again
  Instant resend_at = kNever;           // when they will be sent again
  friend bool operator==(const PipelineWork&, const PipelineWork&) = default;
  FIELDS(open, offsets_sent, aborting, idle, fatal, records, since, in_flight, to_resend, resend_at)
};

/// Invariant: `waiting` and the threads' queues together hold `unprocessed` records, and `open` has the same records.
struct RecordWork {
  std::vector<WorkerThread> threads;                   // without `workers`, the only thread is that of the poll loop
  boost::container::deque<UnprocessedRecord> waiting;  // records that any thread may take (`order: none`)
  IdMap<TopicPartition, OpenRecords> open;
  IdMap<TopicPartition, Instant> paused_until;  // a partition is paused until its first record is due for a retry
  IdMap<TopicPartition, UnprocessedRecord> awaiting_retry;       // to be retried when poll() returns it again
  std::vector<std::pair<TopicPartition, Offset>> pending_seeks;  // seeks back to records that are not due yet
  std::int64_t unprocessed = 0;
  Duration poll_overhead{};   // `process.poll`: spent before the first record of a poll
  bool work_pending = false;  // there is work to start before the next poll
  bool acknowledged = false;  // a share consumer has finished a record since its last commit
  bool backpressure = false;  // the consumer is paused because too many records are unprocessed
  bool in_heartbeat = false;  // the loop waits for the heartbeat between two records, and not for a commit
  std::uint32_t wake = 0;     // the number of the scheduled event; events with other numbers are stale
  Instant wake_at = kNever;
  std::optional<Duration> restart;  // the delay before a restart, after a failed record or commit has ended the process
  PipelineWork pipeline;
  bool busy() const { return unprocessed > 0 || work_pending || pipeline.open || pipeline.in_flight > 0; }
  friend bool operator==(const RecordWork&, const RecordWork&) = default;
  FIELDS(threads, waiting, open, paused_until, awaiting_retry, pending_seeks, unprocessed, poll_overhead, work_pending,
         acknowledged, backpressure, wake, wake_at, restart, pipeline, in_heartbeat)
};

}  // namespace kafkasim::sim
