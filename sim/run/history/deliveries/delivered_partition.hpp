// Which records of a partition a group has received and processed.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "core/base/dense_map.hpp"
#include "core/base/ids.hpp"
#include "sim/run/history/dated_count.hpp"
#include "sim/run/history/deliveries/record_id.hpp"
#include "sim/run/history/interval_set.hpp"

namespace kafkasim::sim {

/// Records that a process held when it ended, and whose offsets poll() has not returned since.
struct Dropped {
  std::int64_t end = 0;
  HostIndex member = 0;
  Instant at{};
  RecordId end_id = 0;  // the id after that of the last record
  friend bool operator==(const Dropped&, const Dropped&) = default;
  FIELDS(end, member, at, end_id)
};

/// Sets of RecordId.
struct ReceivedRecords {
  IntervalSet delivered, processed;
  IntervalSet dismissed;  // finished without processing: skipped by the application, or sent to another topic
  // These have the ids of ledger entries, so they include what has happened to the copies in retry topics.
  IntervalSet processed_as_copy, repeated;  // GroupHistory::repeated_lineages has the repeated forwarded records
  IntervalSet further_copies;               // forwarded records that were processed after another one of their lineage
  IntervalSet given_up, dead_lettered, forwarded;
  IntervalSet known, mistaken;  // deduplication has skipped it: by the id of its original, or by its offset
  friend bool operator==(const ReceivedRecords&, const ReceivedRecords&) = default;
  FIELDS(delivered, processed, dismissed, processed_as_copy, repeated, further_copies, given_up, dead_lettered,
         forwarded, known, mistaken)
};

struct DeliveredPartition {
  ReceivedRecords records;  // use GroupHistory::records_like() to find the sets of an id
  // The offsets tell a redelivery from a duplicate in the log.
  IntervalSet handed_out;                       // the offsets that poll() has returned, with any record
  IntervalSet due_again;                        // the group has gone back to them, and has not received them since
  IntervalSet worked;                           // the offsets whose latest delivered record is processed
  IntervalSet worked_earlier;                   // the offsets at which a replaced record was processed
  IntervalSet looked_up;                        // GroupHistory::latest_done covers the processed records among these
  DenseMap<LeaderEpoch, std::int64_t> reached;  // by leader epoch: after the highest offset that is not replaced
  std::int64_t delivered = 0;                   // records, repeated ones included
  std::int64_t processed = 0;
  DatedCount out_of_order;                  // delivered below the highest offset so far
  std::map<std::int64_t, Dropped> dropped;  // by first offset; they do not overlap
  DatedCount aborted;                       // distinct records, dated by the later of delivery and abort
  DatedCount aborted_read_committed, aborted_read_uncommitted;  // `aborted`, by the isolation level
  HostIndex last_member = 0;                // to which poll() last returned records
  Instant worked_until = kEarliest;         // the latest known time at which a member was processing its records
  friend bool operator==(const DeliveredPartition&, const DeliveredPartition&) = default;
  FIELDS(records, handed_out, worked, worked_earlier, reached, delivered, processed, out_of_order, dropped, aborted,
         aborted_read_committed, aborted_read_uncommitted, last_member, worked_until, looked_up, due_again)

  void add_aborted(Instant now, std::int64_t count, bool read_committed) {
    aborted.add(now, count);
    (read_committed ? aborted_read_committed : aborted_read_uncommitted).add(now, count);
  }
  /// Removes these offsets from `dropped`.
  void take_up(std::int64_t begin, std::int64_t end);
  /// The highest value of `reached`.
  std::int64_t end() const;
};

/// The records that a log has at offsets that leaders have assigned more than once.
struct ReusedOffsets {
  IntervalSet offsets;
  /// The end offset and the first id, by first offset. They stand for the batches that a log no longer has in memory.
  std::map<std::int64_t, std::pair<std::int64_t, RecordId>> records;
  std::int64_t assigned_end = 0;  // after the highest offset that any leader has assigned
  friend bool operator==(const ReusedOffsets&, const ReusedOffsets&) = default;
  FIELDS(offsets, records, assigned_end)

  /// The log has these records now.
  void assign(const RecordSpan& span);
};

}  // namespace kafkasim::sim
