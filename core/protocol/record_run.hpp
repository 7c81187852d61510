// Records as the system counts them: runs of one producer's records, never single values.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/small_vector.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

/// `count` records first, first+1, ... of one producer, handed over `spacing` apart, each of `record_bytes` at the
/// beginning of a batch.
struct RecordRun {
  std::int64_t first = 0;
  std::int32_t count = 1;
  std::int32_t record_bytes = 0;  // varints, key and value (P-10); batch header not included
  Instant handed_over{};          // of the first one
  Duration spacing{};
  Duration time_offset{};  // CreateTime minus hand-over: the application gives its records a time of its own
  bool lacks_key = false;  // null, whatever decides the partition
  /// When record i was handed over.
  Instant timestamp(std::int32_t i) const { return handed_over + spacing * i; }

  /// CreateTime of record i on a machine whose clock is right.
  Instant create_time(std::int32_t i) const { return timestamp(i) + time_offset; }

  /// Without its first `taken` records from now on.
  void pass(std::int32_t taken) {
    first += taken;
    count -= taken;
    handed_over = timestamp(taken);
  }

  friend bool operator==(const RecordRun&, const RecordRun&) = default;
  FIELDS(first, count, record_bytes, handed_over, spacing, time_offset, lacks_key)
};

/// Of one batch: one run, or two where the batch began while records were handed over.
using RecordRuns = SmallVector<RecordRun, 2>;

/// Calls use(run) for the records from the `skip`th on, `count` of them, as runs of their own.
template <class Use>
void each_part(const RecordRuns& runs, std::int32_t skip, std::int32_t count, Use&& use) {
  for (const RecordRun& run : runs) {
    if (skip >= run.count) {
      skip -= run.count;
      continue;
    }
    if (count <= 0) return;
    RecordRun part = run;
    part.first += skip;
    part.count = std::min(count, run.count - skip);
    part.handed_over = run.timestamp(skip);
    use(part);
    count -= part.count;
    skip = 0;
  }
}

}  // namespace kafkasim
