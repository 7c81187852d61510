// What an application has in its hands when it looks at its records one by one: because it may fail at some, hands them
// to threads, or knows some already.
#pragma once

#include <boost/container/deque.hpp>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// Who made a record: a producer of the scenario, or the preload of a partition.
struct RecordSource {
  HostIndex producer = 0;
  TopicPartition preloaded;  // known: that one's preload, and `producer` says nothing
  friend bool operator==(const RecordSource&, const RecordSource&) = default;
  friend auto operator<=>(const RecordSource&, const RecordSource&) = default;
  FIELDS(producer, preloaded)
};

/// A record as applications know it, however often it was stored or sent on.
struct RecordOrigin {
  RecordSource source;
  std::int64_t number = 0;   // with its source
  TopicPartition partition;  // where it was read first, and so its place among those of its key
  Offset offset;
  std::int32_t failures = 0;  // attempts so far, wherever they were made
  friend bool operator==(const RecordOrigin&, const RecordOrigin&) = default;
  FIELDS(source, number, partition, offset, failures)
};

/// What a batch holds: whoever reads it knows its records by that.
struct BatchContents {
  HostIndex producer = 0;
  RecordRuns runs;
  friend bool operator==(const BatchContents&, const BatchContents&) = default;
  FIELDS(producer, runs)
};

/// A record that poll() has returned and that is not worked through.
struct RecordInHand {
  TopicPartition partition;
  Offset offset;
  RecordOrigin origin;
  std::int32_t failures = 0;  // since it was handed out
  friend bool operator==(const RecordInHand&, const RecordInHand&) = default;
  FIELDS(partition, offset, origin, failures)
};

/// One thread that works through records. The first of its queue is in its hands, unless it does nothing.
struct WorkerThread {
  /// sending: to a retry or dead letter topic, until the answer is there; sent: it is; unsent: it was none, and the
  /// record is sent again.
  enum class Doing : std::uint8_t { nothing, working, backing_off, sending, sent, unsent };
  Doing doing = Doing::nothing;
  Instant until = kNever;    // kNever: it waits for somebody
  std::int64_t number = -1;  // of what it sends, with the sender
  TopicId to;                // ... and where
  boost::container::deque<RecordInHand> queue;
  friend bool operator==(const WorkerThread&, const WorkerThread&) = default;
  FIELDS(doing, until, number, to, queue)
};

/// Records of a partition that were handed out and are not done with.
struct OpenRecords {
  std::multiset<std::int64_t> offsets;  // twice in hand after a rebalance: twice in here
  std::int64_t end = 0;                 // behind the last one handed out
  std::int64_t committed = 0;           // as the application has asked for
  LeaderEpoch epoch;
  /// All below it is done with.
  std::int64_t done() const { return offsets.empty() ? end : *offsets.begin(); }
  friend bool operator==(const OpenRecords&, const OpenRecords&) = default;
  FIELDS(offsets, end, committed, epoch)
};

/// What the loop of a pipeline has under way with the producer in its process.
struct PipelineWork {
  bool open = false;                 // a transaction
  bool offsets_sent = false;         // ... which holds the offsets of what was worked through
  bool aborting = false;             // ... and is given up
  bool idle = false;                 // the last poll() has returned no records
  bool over = false;                 // an error has left nothing but close()
  std::int64_t records = 0;          // worked through in the transaction
  Instant since{};                   // it has been open
  std::int64_t unanswered = 0;       // outputs
  std::vector<std::int64_t> unsent;  // outputs that failed and are to be sent again, by number
  Instant again_at = kNever;         // ... then
  friend bool operator==(const PipelineWork&, const PipelineWork&) = default;
  FIELDS(open, offsets_sent, aborting, idle, over, records, since, unanswered, unsent, again_at)
};

/// INVARIANT of all its numbers: `in_hand` records lie in `waiting` and in the threads' queues, and in `open` as well.
struct RecordWork {
  std::vector<WorkerThread> threads;              // one without `workers`: that of the loop
  boost::container::deque<RecordInHand> waiting;  // for any thread (order: none)
  std::map<TopicPartition, OpenRecords> open;
  std::map<TopicPartition, Instant> held;                   // retry topics: paused until the first record is due
  std::map<TopicPartition, RecordInHand> gone_back;         // to be tried again when poll() returns it next
  std::vector<std::pair<TopicPartition, Offset>> put_back;  // to be sought first: not due yet
  std::int64_t in_hand = 0;
  Duration around{};       // process.poll: before the first record of a poll
  bool to_begin = false;   // there is something to do before the next poll
  bool pressed = false;    // paused: too many records in hand
  std::uint32_t wake = 0;  // number of its event; others are stale
  Instant wake_at = kNever;
  std::optional<Duration> restart;  // after the end of the process that a record has brought about
  PipelineWork pipeline;
  bool busy() const { return in_hand > 0 || to_begin || pipeline.open || pipeline.unanswered > 0; }
  friend bool operator==(const RecordWork&, const RecordWork&) = default;
  FIELDS(threads, waiting, open, held, gone_back, put_back, in_hand, around, to_begin, pressed, wake, wake_at, restart,
         pipeline)
};

}  // namespace kafkasim::sim
