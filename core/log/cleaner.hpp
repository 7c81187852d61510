// Log compaction: finds the cleanable range of a log and cleans it (LogCleanerManager, Cleaner; R1.24-R1.28). The
// newest record of each key is retained, and offsets do not change.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/log/cleaned_transactions.hpp"
#include "core/log/log.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/record_key.hpp"

namespace kafkasim::core {

/// The part of a log that a pass may clean. Invariant: first_dirty <= first_uncleanable.
struct CleanableRange {
  Offset first_dirty;        // everything below was cleaned before
  Offset first_uncleanable;  // the start of an open transaction, the active segment or too recent records
  Offset end;                // the base offset of the segment with first_uncleanable; a pass cleans whole segments
  std::int64_t clean_bytes = 0;
  std::int64_t cleanable_bytes = 0;
  Duration overdue{};  // how long records have waited for a pass beyond max.compaction.lag.ms

  /// The cleanable bytes in parts per million of the clean and cleanable bytes.
  std::int64_t dirty_ratio() const;
  /// Whether the log is dirty enough or overdue (R1.25).
  bool due(const TopicConfig& config) const;
  friend bool operator==(const CleanableRange&, const CleanableRange&) = default;
  FIELDS(first_dirty, first_uncleanable, end, clean_bytes, cleanable_bytes, overdue)
};

/// `cleaned` is the end of the last pass, or unknown if there was none. `wall` is the broker's wall-clock time.
CleanableRange cleanable(const Log& log, Offset cleaned, Offset high_watermark, Instant wall);

/// One compaction pass. It maps each key in the dirty range to its newest offset. Then it rewrites the log from the
/// start, one group of adjacent segments at a time. A new segment is visible to fetches as soon as it is complete. A
/// pass can be abandoned, and the segments that it has written stay.
///
/// The log must not be truncated below end() during a pass.
class CompactionPass {
 public:
  CompactionPass() = default;
  /// `wall` is the wall-clock time that the whole pass uses. `keeps_last_batch` is Rules::cleaner_keeps_last_batch.
  CompactionPass(const Log& log, const CleanableRange& range, Instant wall, bool keeps_last_batch = true);

  bool done() const { return next_ == groups_.size(); }
  /// Whether the segments of the next group still exist. Requires !done().
  bool fits(const Log& log) const;
  /// The first dirty offset of the next pass.
  Offset end() const { return end_; }

  /// The result of write_next().
  struct Written {
    Offset upto;                            // the end of the new segment
    std::int64_t bytes = 0;                 // read and written; the first group includes the offset map's reads
    std::vector<CompactedRecords> records;  // the removed records of clients
    std::int64_t superseded = 0, aborted = 0, tombstones = 0, keyless = 0;  // the removed records of clients, by reason
  };
  /// Writes the segment of the next group. Requires !done().
  Written write_next(Log& log);

  friend bool operator==(const CompactionPass&, const CompactionPass&) = default;
  FIELDS(wall_, end_, offset_map_, offset_map_bytes_, groups_, next_, transactions_, keeps_last_batch_)

 private:
  /// Segments that are merged into one.
  struct Group {
    Offset base;
    Offset end;
    friend bool operator==(const Group&, const Group&) = default;
    FIELDS(base, end)
  };
  void build_offset_map(const Log& log, Offset from);
  void group_segments(const Log& log);
  /// The counter for the reason to remove a record. Null if the record stays.
  std::int64_t Written::*removal(const Batch& batch, Offset offset, const RecordKey& key) const;
  void clean_batch(const Batch& batch, const Log& log, Batches& output, Written& written);

  Instant wall_{};
  Offset end_;
  std::map<KeyHash, Offset> offset_map_;  // the newest offset of each key in the dirty range
  std::int64_t offset_map_bytes_ = 0;     // the bytes read to build the offset map
  std::vector<Group> groups_;
  std::size_t next_ = 0;  // index in `groups_`
  CleanedTransactions transactions_;
  bool keeps_last_batch_ = true;
};

}  // namespace kafkasim::core
