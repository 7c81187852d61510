// The time from send() until a record first reaches a step at a group: its delivery, or the end of its processing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/history/deliveries/late_sends.hpp"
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
  /// Adds the times from their due times. `late` belongs to their producer.
  void add_waits(const LateSends& late, LatencyHistogram& waits) const;
  friend bool operator==(const TimedRecords&, const TimedRecords&) = default;
  FIELDS(producer, member, count, partition, number, offset, sent, reached, send_spacing, spacing)
};

/// The latencies that the history has for each group.
enum class GroupLatency : std::uint8_t { end_to_end, first_delivery, time_to_processed, time_from_first_send };
inline constexpr std::size_t kGroupLatencies = 4;

class RecordLatency {
 public:
  /// `late` belongs to their producer. Only the records that are added with `keeps_times` count for a range of time.
  void add(const TimedRecords& records, const LateSends& late, bool keeps_times);
  /// Adds records that were sent when they were due, as LatencyHistogram::add_copies() does.
  void add_copies(const LatencyHistogram& sample, std::int64_t count);
  const LatencyHistogram& histogram() const { return histogram_; }
  /// The times of the same records from their due times.
  const LatencyHistogram& from_due() const { return from_due_ ? *from_due_ : histogram_; }
  /// Calls visit(record) for each single record that reached the step in [from, to].
  template <class Visit>
  void each_within(Instant from, Instant to, Visit&& visit) const {
    for (const TimedRecords& records : times_)
      for (std::int32_t i = 0; i < records.count && records.reached <= to; ++i)
        if (const TimedRecords single = records.record(i); from <= single.reached && single.reached <= to)
          visit(single);
  }
  /// The latencies of those records.
  LatencyHistogram within(Instant from, Instant to) const;
  /// The slowest record of the run; null if there is no record.
  const TimedRecords* slowest() const { return peaks_.empty() ? nullptr : &peaks_.front(); }
  /// The slowest record of the run, or of its rest from some time on, that has this latency within the precision of
  /// the histogram. It can be null for the rest of a run.
  const TimedRecords* peak(Duration latency) const;

  friend bool operator==(const RecordLatency&, const RecordLatency&) = default;
  FIELDS(histogram_, from_due_, peaks_, times_)

 private:
  LatencyHistogram histogram_;
  std::optional<LatencyHistogram> from_due_;  // it begins as a copy of `histogram_` when a send is first late
  std::vector<TimedRecords> peaks_;  // single records, each of which is slower than all that were added after it
  std::vector<TimedRecords> times_;
};

}  // namespace kafkasim::sim
