// The time from send() until a record first reaches a step at a group: its delivery, or the end of its processing.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// Consecutive records of one producer that were sent, and reached the step, at even distances.
struct TimedRecords {
  HostIndex producer = 0, member = 0;
  std::int32_t count = 1;
  TopicPartition partition{};
  // Of the first record:
  std::int64_t number = 0;
  Offset offset{};
  Instant sent{}, reached{};
  Duration send_spacing{}, spacing{};

  Duration latency() const { return reached - sent; }
  TimedRecords record(std::int32_t index) const;
  friend bool operator==(const TimedRecords&, const TimedRecords&) = default;
  FIELDS(producer, member, count, partition, number, offset, sent, reached, send_spacing, spacing)
};

class RecordLatency {
 public:
  /// within() knows only the records that are added with `keeps_times`.
  void add(const TimedRecords& records, bool keeps_times);
  const LatencyHistogram& histogram() const { return histogram_; }
  LatencyHistogram& histogram() { return histogram_; }
  /// The latencies of the records that reached the step in [from, to].
  LatencyHistogram within(Instant from, Instant to) const;
  /// The slowest record of the run; null if there is no record.
  const TimedRecords* slowest() const { return peaks_.empty() ? nullptr : &peaks_.front(); }
  /// The slowest record of the run, or of its rest from some time on, that has this latency within the precision of
  /// the histogram. It can be null for the rest of a run.
  const TimedRecords* peak(Duration latency) const;

  friend bool operator==(const RecordLatency&, const RecordLatency&) = default;
  FIELDS(histogram_, peaks_, times_)

 private:
  LatencyHistogram histogram_;
  std::vector<TimedRecords> peaks_;  // single records, each of which is slower than all that were added after it
  std::vector<TimedRecords> times_;
};

}  // namespace kafkasim::sim
