#include "sim/run/history/deliveries/record_latency.hpp"

namespace kafkasim::sim {

TimedRecords TimedRecords::record(std::int32_t index) const {
  TimedRecords single = *this;
  single.count = 1;
  single.number += index;
  single.offset = offset + index;
  single.sent += send_spacing * index;
  single.reached += spacing * index;
  return single;
}

void TimedRecords::add_waits(const LateSends& late, LatencyHistogram& waits) const {
  late.add_waits({.first = number, .count = count, .handed_over = sent, .spacing = send_spacing}, reached, waits,
                 spacing);
}

void RecordLatency::add(const TimedRecords& records, const LateSends& late, bool keeps_times) {
  if (!from_due_ && late.has_late_records()) from_due_ = histogram_;
  if (from_due_) records.add_waits(late, *from_due_);
  const Duration growth = records.spacing - records.send_spacing;
  const std::int32_t slowest_index = growth > Duration{} ? records.count - 1 : 0;
  const Duration longest = records.latency() + growth * slowest_index;
  histogram_.add_run(longest, std::chrono::abs(growth), records.count);
  if (keeps_times) times_.push_back(records);
  while (!peaks_.empty() && peaks_.back().latency() < longest) peaks_.pop_back();
  // The peaks are at least 0.1 % apart, so their number does not grow with the records.
  constexpr Duration kLowestPeak = 100ms;
  if (peaks_.empty() || (longest >= kLowestPeak && longest + longest / 1000 < peaks_.back().latency()))
    peaks_.push_back(records.record(slowest_index));
}

[[gnu::cold]] void RecordLatency::add_copies(const LatencyHistogram& sample, std::int64_t count) {
  histogram_.add_copies(sample, count);
  if (from_due_) from_due_->add_copies(sample, count);
}

[[gnu::cold]] LatencyHistogram RecordLatency::within(Instant from, Instant to) const {
  LatencyHistogram latencies;
  each_within(from, to, [&latencies](const TimedRecords& record) { latencies.add(record.latency()); });
  return latencies;
}

const TimedRecords* RecordLatency::peak(Duration latency) const {
  const TimedRecords* nearest = nullptr;
  Duration distance = latency / 1000;
  for (const TimedRecords& record : peaks_)
    if (const Duration off = std::chrono::abs(record.latency() - latency); off <= distance) {
      nearest = &record;
      distance = off;
    }
  return nearest;
}

}  // namespace kafkasim::sim
