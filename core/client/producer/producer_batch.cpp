#include "core/client/producer/producer_batch.hpp"

#include <algorithm>
#include <utility>
#include <limits>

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

void describe(const ProducerBatch& batch, PayloadId payload, bool transactional, const ProducerConfig& config,
              Batch& data) {
  data.set_records(batch.record_count);
  data.size_bytes = batch.size_bytes;
  data.payload_kind = config.payload.at(batch.created);
  // librdkafka sends a batch uncompressed if the codec has made it larger.
  if (batch.compressed != 0 && (batch.compressed < batch.size_bytes || !config.client.is_librdkafka()))
    data.encode(config.compression, batch.size_bytes);
  data.producer_id = batch.producer_id;
  data.producer_epoch = batch.producer_epoch;
  data.base_sequence = batch.base_sequence;
  data.transactional = transactional;
  data.max_timestamp = batch.newest;
  set_times(data, batch.runs);
  for (const RecordRun& run : batch.runs) data.lacks_keys = data.lacks_keys || run.lacks_key;
  data.payload = payload;
}

BatchClosed closed_note(const ProducerBatch& batch, PayloadId payload, const ProducerConfig& config) {
  BatchClosed note{payload, batch.partition, batch.wire_bytes(), batch.runs};
  if (batch.compressed != 0) {
    note.uncompressed_bytes = batch.size_bytes;
    note.compression_time = compression_time(config.compression, config.payload.at(batch.created), batch.size_bytes);
  }
  return note;
}

std::int64_t ProducerBatch::estimated_bytes() const {
  if (compressed != 0) return compressed;
  return kBatchHeaderBytes + std::int64_t{size_bytes - kBatchHeaderBytes} * factor / CompressionEstimate::kOne;
}

std::int64_t ProducerBatch::estimated_room(std::int32_t each) const {
  const std::int64_t allowed = std::int64_t{write_limit} - kBatchHeaderBytes - each;
  if (allowed < 0) return 0;
  const std::int64_t most_before_last = ((allowed + 1) * CompressionEstimate::kOne - 1) / factor;
  return std::min<std::int64_t>(kBatchHeaderBytes + most_before_last + each, std::numeric_limits<std::int32_t>::max()) -
         size_bytes;
}

void ProducerBatch::compress(const ProducerConfig& config) {
  if (compressed != 0 || config.compression == Codec::none) return;
  compressed = compressed_size(config.compression, config.payload.at(created), size_bytes);
  if (config.client.is_librdkafka()) compressed = std::min(compressed, size_bytes);
}

std::int32_t ProducerBatch::compression_ratio() const {
  INVARIANT(compressed != 0, "the batch is compressed");
  return static_cast<std::int32_t>(std::int64_t{compressed - kBatchHeaderBytes} * CompressionEstimate::kOne /
                                   (size_bytes - kBatchHeaderBytes));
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
    if (run.spacing * run.count > left)
      alike = std::min<std::int64_t>(alike, (left + run.spacing - Duration{1}) / run.spacing);
  }
  return {record_bytes_at(run.record_bytes, before, later_by),
          static_cast<std::int32_t>(std::clamp<std::int64_t>(alike, 1, run.count))};
}

void ProducerBatch::append(const RecordRun& run, std::int32_t count, const Fit& each) {
  INVARIANT(count > 0, "an append brings records");
  INVARIANT(!append_closed, "the caller asked for room");
  INVARIANT(has_room(each), "the caller asked for room");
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

ProducerBatch take_first_record(ProducerBatch& batch) {
  const RecordRuns runs = std::exchange(batch.runs, {});
  batch.append_closed = false;
  batch.record_count = 0;
  batch.size_bytes = kBatchHeaderBytes;
  batch.newest = runs.front().create_time(0);
  ProducerBatch first = batch;
  first.pool_bytes = 0;
  for (RecordRun rest : runs)
    while (rest.count > 0) {
      ProducerBatch& part = first.record_count == 0 ? first : batch;
      const ProducerBatch::Fit each = part.fit(rest);
      const std::int32_t taken = &part == &first ? 1 : each.alike;
      part.append(rest, taken, each);
      rest = after(rest, taken);
    }
  first.append_closed = batch.append_closed = true;
  return first;
}

std::vector<ProducerBatch> split_batch(const ProducerBatch& batch, std::int32_t target_bytes, std::int32_t factor) {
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
    part.factor = factor;
    part.number = batch.number;
    parts.push_back(part);
  };
  for (RecordRun rest : batch.runs) {
    while (rest.count > 0) {
      if (parts.empty() || !parts.back().has_room(parts.back().fit(rest))) begin(rest.record_bytes);
      ProducerBatch& part = parts.back();
      const ProducerBatch::Fit each = part.fit(rest);
      const auto taken =
          static_cast<std::int32_t>(std::clamp<std::int64_t>(part.room(each.bytes) / each.bytes, 1, each.alike));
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
