#include "core/client/producer/producer_batch.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/protocol/record_size.hpp"

namespace kafkasim::core {

RecordRun first_of(const RecordRun& run, std::int32_t count) {
  RecordRun part = run;
  part.count = count;
  return part;
}

RecordRun after(const RecordRun& run, std::int32_t count) {
  RecordRun rest = run;
  rest.pass(count);
  return rest;
}

namespace {
// Spacing is told in whole nanoseconds: the last record of many in a row is told that much too early.
constexpr Duration kRounding = 1us;

/// True when `count` records of `next` continue `run` without a seam. A run of one record takes the spacing that leads
/// to the next.
inline bool continues(const RecordRun& run, const RecordRun& next, std::int32_t count) {
  if (next.first != run.first + run.count || next.record_bytes != run.record_bytes) return false;
  if (next.time_offset != run.time_offset || next.lacks_key != run.lacks_key) return false;
  const Duration gap = next.handed_over - run.timestamp(run.count - 1);
  if (gap < Duration::zero()) return false;
  if (run.count == 1 && count > 1) return gap >= next.spacing && gap < next.spacing + kRounding;
  return (run.count == 1 || gap == run.spacing) && (count == 1 || gap == next.spacing);
}

/// CreateTimes of the records of a batch.
void set_times(Batch& data, const RecordRuns& runs) {
  if (runs.size() == 1) {
    data.spacing = runs.front().spacing;
    return;
  }
  RecordTimesRuns times;
  times.reserve(runs.size());
  for (const RecordRun& run : runs) times.push_back({run.count, run.create_time(0), run.spacing});
  data.times = RecordTimesPtr{std::move(times)};
}

}  // namespace

void describe(const ProducerBatch& batch, PayloadId payload, bool transactional, Batch& data) {
  data.set_records(batch.record_count);
  data.size_bytes = batch.size_bytes;
  data.producer_id = batch.producer_id;
  data.producer_epoch = batch.producer_epoch;
  data.base_sequence = batch.base_sequence;
  data.transactional = transactional;
  data.max_timestamp = batch.newest;
  set_times(data, batch.runs);
  for (const RecordRun& run : batch.runs) data.lacks_keys = data.lacks_keys || run.lacks_key;
  data.payload = payload;
}

/// `before`: records in the batch then. `alike`: how many of the run's are as far from the first by their offsets.
ProducerBatch::Fit ProducerBatch::fit_late(const RecordRun& run, std::int32_t before, std::int64_t alike) const {
  const Instant its_time = run.create_time(0), first = record_count == 0 ? its_time : runs.front().create_time(0);
  const std::int64_t base = milliseconds(first);
  const std::int64_t later_by = milliseconds(its_time) - base;
  if (later_by < 0) {
    alike = 1;
  } else if (run.spacing > Duration::zero()) {
    const Duration left = Duration{(base + next_longer(later_by)) * 1'000'000} - (its_time - kStart);
    if (run.spacing * run.count > left) alike = std::min(alike, (left + run.spacing - Duration{1}) / run.spacing);
  }
  return {record_bytes_at(run.record_bytes, before, later_by),
          static_cast<std::int32_t>(std::clamp<std::int64_t>(alike, 1, run.count))};
}

void ProducerBatch::append(const RecordRun& run, std::int32_t count, const Fit& each) {
  INVARIANT(count > 0, "an append brings records");
  INVARIANT(!append_closed, "the caller asked for room");
  INVARIANT(record_count == 0 || size_bytes + each.bytes <= write_limit, "the caller asked for room");
  INVARIANT(count <= each.alike, "records of one append are of one size");
  if (!runs.empty() && continues(runs.back(), run, count)) {
    RecordRun& last = runs.back();
    if (last.count == 1) {
      last.spacing = count > 1 ? run.spacing : run.handed_over - last.handed_over;
      last.handed_over = run.handed_over - last.spacing;
    }
    last.count += count;
  } else {
    runs.emplace_back(run).count = count;
  }
  record_count += count;
  size_bytes += count * each.bytes;
  newest = std::max(newest, run.create_time(count - 1));
}

void ProducerBatch::requeued(Duration wait, Instant now) {
  ++attempts;
  last_attempt = now;
  backoff = wait;
}

std::int32_t largest_record(const ProducerBatch& batch) {
  std::int32_t largest = 0;
  for (const RecordRun& run : batch.runs) largest = std::max(largest, run.record_bytes);
  return kBatchHeaderBytes + largest;
}

std::vector<ProducerBatch> split_batch(const ProducerBatch& batch, std::int32_t target_bytes) {
  INVARIANT(batch.record_count > 1, "a batch of one record cannot be split");
  std::vector<ProducerBatch> parts;
  const auto begin = [&](std::int32_t record_bytes) {
    ProducerBatch part;
    part.partition = batch.partition;
    part.write_limit = std::max(target_bytes, kBatchHeaderBytes + record_bytes);
    part.created = batch.created;
    part.last_attempt = batch.created;
    part.newest = batch.runs.front().create_time(0);
    part.split = true;
    part.number = batch.number;
    parts.push_back(part);
  };
  for (RecordRun rest : batch.runs) {
    while (rest.count > 0) {
      if (parts.empty() || !parts.back().has_room(parts.back().fit(rest))) begin(rest.record_bytes);
      ProducerBatch& part = parts.back();
      const ProducerBatch::Fit each = part.fit(rest);
      const std::int32_t taken = std::clamp((part.write_limit - part.size_bytes) / each.bytes, 1, each.alike);
      part.append(rest, taken, each);
      rest = after(rest, taken);
    }
  }
  std::int32_t sequence = batch.base_sequence;
  for (ProducerBatch& part : parts) {
    part.append_closed = true;
    part.leader_epoch = batch.leader_epoch;
    if (!batch.has_sequence()) continue;
    part.producer_id = batch.producer_id;
    part.producer_epoch = batch.producer_epoch;
    part.base_sequence = sequence;
    sequence = advance_sequence(sequence, part.record_count);
  }
  return parts;
}

}  // namespace kafkasim::core
