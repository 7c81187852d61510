#include "sim/run/history/deliveries/late_sends.hpp"

#include <algorithm>
#include <chrono>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

// The distances within a run of records are rounded, so two times of one record can differ slightly.
constexpr Duration kTolerance = 1ms;

}  // namespace

// An even rate needs only one range, however often send() blocks.
void LateSends::add(std::int64_t first, std::int64_t count, Instant due, Duration spacing) {
  if (!ranges_.empty()) {
    Range& last = ranges_.back();
    INVARIANT(first >= last.end, "an application sends new records in their order");
    if (last.spacing == spacing && std::chrono::abs(last.due_time(first) - due) < kTolerance) {
      last.end = first + count;
      return;
    }
  }
  ranges_.push_back({first, first + count, due, spacing});
}

void LateSends::add_copies(std::int64_t first, std::int64_t count) { copies_.insert(first, first + count); }

Instant LateSends::stored_due_time(std::int64_t index, Instant sent) const {
  const auto range = std::ranges::partition_point(ranges_, [index](const Range& known) { return known.end <= index; });
  return index < range->first || copies_.contains(index) ? sent : std::min(sent, range->due_time(index));
}

void LateSends::add_waits(const RecordRun& run, Instant done, LatencyHistogram& waits, Duration spacing) const {
  const std::int32_t last = run.count - 1;
  const Duration of_first = done - due_time(run.first, run.handed_over);
  const Duration of_last = done + spacing * last - due_time(run.first + last, run.timestamp(last));
  waits.add_run(std::max(of_first, of_last), std::chrono::abs(of_first - of_last) / std::max(1, last), run.count);
}

void LateSends::add_serializer_wait(std::int64_t index, Instant called, Instant serialized) {
  serializer_waits_[index] = {called, serialized};
}

RecordRun LateSends::with_call_time(RecordRun run) const {
  const auto wait = serializer_waits_.find(run.first);
  if (wait == serializer_waits_.end()) return run;
  if (const auto [called, serialized] = wait->second; run.handed_over <= serialized + kTolerance)
    run.handed_over = called;
  return run;
}

void LateSends::restore_call_times(RecordRuns& runs) const {
  if (serializer_waits_.empty()) return;
  RecordRuns restored;
  for (RecordRun run : runs) {
    const auto end = serializer_waits_.lower_bound(run.first + run.count);
    for (auto wait = serializer_waits_.lower_bound(run.first); wait != end; ++wait) {
      const auto before = static_cast<std::int32_t>(wait->first - run.first);
      const auto [called, serialized] = wait->second;
      if (run.timestamp(before) > serialized + kTolerance) continue;  // a later copy
      if (before > 0) restored.emplace_back(run).count = before;
      run.pass(before);
      RecordRun& record = restored.emplace_back(run);
      record.count = 1;
      record.time_offset += record.handed_over - called;
      record.handed_over = called;
      run.pass(1);
    }
    if (run.count > 0) restored.push_back(run);
  }
  runs = std::move(restored);
}

}  // namespace kafkasim::sim
