#include "sim/run/history/read_log.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// One run behind the other, and all behind what the producer has stored so far.
bool in_order(const RecordRuns& runs, std::int64_t latest) {
  for (const RecordRun& run : runs) {
    if (run.first < latest) return false;
    latest = run.first + run.count;
  }
  return true;
}

}  // namespace

void ReadLog::pass(const Batch& batch, bool opens) {
  INVARIANT(batch.base_offset >= end_, "a log is read in order");
  end_ = batch.next_offset();
  if (opens || segments_.empty()) segments_.emplace_back();
  segments_.back().end = end_;
}

bool ReadLog::add(HostIndex producer, PayloadId id, const Payload& payload, bool settled) {
  std::int64_t& latest = latest_[producer];
  const bool plain = settled && in_order(payload.runs, latest);
  ReadRecords read{.producer = producer,
                   .begin = payload.runs.front().first,
                   .end = payload.runs.back().first + payload.runs.back().count,
                   .count = payload.records,
                   .payload = plain ? PayloadId{} : id};
  for (const RecordRun& run : payload.runs) latest = std::max(latest, run.first + run.count);
  std::vector<ReadRecords>& records = segments_.back().records;
  auto last = records.rbegin();
  while (last != records.rend() && last->producer != producer) ++last;
  if (plain && last != records.rend() && !last->kept()) {
    last->end = read.end;
    last->count += read.count;
  } else {
    records.push_back(read);
  }
  return plain;
}

}  // namespace kafkasim::sim
