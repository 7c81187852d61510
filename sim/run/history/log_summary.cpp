#include "sim/run/history/log_summary.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// Whether the runs are in ascending order, and all follow the records that the producer has stored so far.
bool in_order(const RecordRuns& runs, std::int64_t latest) {
  for (const RecordRun& run : runs) {
    if (run.first < latest) return false;
    latest = run.first + run.count;
  }
  return true;
}

}  // namespace

void LogSummary::add_batch(const Batch& batch, bool starts_segment) {
  INVARIANT(batch.base_offset >= end_, "a log is read in order");
  end_ = batch.next_offset();
  if (starts_segment || segments_.empty()) segments_.emplace_back();
  segments_.back().end = end_;
}

bool LogSummary::add_records(HostIndex producer, PayloadId id, const Payload& payload, bool is_final) {
  Latest& latest = latest_[producer];
  const bool mergeable = is_final && in_order(payload.runs, latest.record);
  RecordSummary range{.producer = producer,
                      .begin = payload.runs.front().first,
                      .end = payload.runs.back().first + payload.runs.back().count,
                      .count = payload.records,
                      .payload = mergeable ? PayloadId{} : id,
                      .base_offset = end_ - payload.records};
  for (const RecordRun& run : payload.runs) latest.record = std::max(latest.record, run.first + run.count);
  std::vector<RecordSummary>& records = segments_.back().records;
  RecordSummary* const last = latest.summary < records.size() ? &records[latest.summary] : nullptr;
  if (mergeable && last != nullptr && last->producer == producer && !last->kept()) {
    last->end = range.end;
    last->count += range.count;
  } else {
    latest.summary = records.size();
    records.push_back(range);
  }
  return mergeable;
}

}  // namespace kafkasim::sim
