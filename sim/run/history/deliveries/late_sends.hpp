// The records of a producer that waited before its client had them: behind a blocked call, or in the serializer.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/history/interval_set.hpp"

namespace kafkasim::sim {

class LateSends {
 public:
  /// A record that is overdue by less needs no due time, so a healthy run stores none.
  static constexpr Duration kPrecision = 100ms;

  /// Stores the due times of `count` records from the index `first`. The indices must ascend from call to call.
  void add(std::int64_t first, std::int64_t count, Instant due, Duration spacing);
  /// The application sends these records again, and each copy waits from its own send().
  void add_copies(std::int64_t first, std::int64_t count);
  /// When the record with this index and this time of send() was due.
  Instant due_time(std::int64_t index, Instant sent) const {
    return ranges_.empty() || index >= ranges_.back().end ? sent : stored_due_time(index, sent);
  }
  /// Adds the times from the due time until `done`, which is `spacing` later for each further record. They are spread
  /// evenly between the first record and the last.
  void add_waits(const RecordRun& run, Instant done, LatencyHistogram& waits, Duration spacing = {}) const;
  /// Whether some record has waited noticeably before its send().
  bool has_late_records() const { return longest_ >= kPrecision; }

  void note_overdue(Duration time) { longest_ = std::max(longest_, time); }
  /// The longest time by which a call of send() was overdue.
  Duration longest() const { return longest_; }

  /// The call of send() for this record began at `called`, and its serializer returned at `serialized`.
  void add_serializer_wait(std::int64_t index, Instant called, Instant serialized);
  /// The client gets a record after the serializer. This gives each record the time at which its send() began.
  void restore_call_times(RecordRuns& runs) const;
  /// Restores that time in a run that begins with the record that the serializer has just finished.
  RecordRun with_call_time(RecordRun run) const;

  friend bool operator==(const LateSends&, const LateSends&) = default;
  FIELDS(ranges_, copies_, longest_, serializer_waits_)

 private:
  // The records [first, end) were due at even distances.
  struct Range {
    std::int64_t first = 0, end = 0;
    Instant due{};
    Duration spacing{};

    Instant due_time(std::int64_t index) const { return due + spacing * (index - first); }
    friend bool operator==(const Range&, const Range&) = default;
    FIELDS(first, end, due, spacing)
  };

  Instant stored_due_time(std::int64_t index, Instant sent) const;

  std::vector<Range> ranges_;  // ascending
  IntervalSet copies_;
  Duration longest_{};
  std::map<std::int64_t, std::pair<Instant, Instant>> serializer_waits_;  // the start and the end, by index
};

}  // namespace kafkasim::sim
