#include "core/log/cleaner.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/log/record_keys.hpp"
#include "core/protocol/record_size.hpp"

namespace kafkasim::core {
namespace {

constexpr std::int64_t kMillion = 1'000'000;
constexpr std::int32_t kMarkerRecordBytes = kMarkerBytes - kBatchHeaderBytes;

/// The records of one batch that a pass retains.
struct RetainedRecords {
  OffsetRuns runs;
  std::vector<std::size_t> numbers;  // their indexes among the records of the batch
  RecordKeys keys;
  bool tombstones = false;

  void add(std::size_t number, std::int32_t delta, const RecordKey& key) {
    extend(runs, delta);
    numbers.push_back(number);
    keys.push_back(key);
    tombstones = tombstones || key.tombstone;
  }
  static void extend(OffsetRuns& runs, std::int32_t delta) {
    if (!runs.empty() && runs.back().end() == delta)
      ++runs.back().count;
    else
      runs.push_back({delta, 1});
  }
  std::int32_t count() const { return static_cast<std::int32_t>(numbers.size()); }
};

/// Selects the retained records from the contents of a coordinator's batch.
struct SelectRetained {
  const std::vector<std::size_t>& numbers;
  RecordContents operator()(const TransactionMarker& marker) const { return marker; }
  template <class Records>
  RecordContents operator()(const Records& records) const {
    Records result;
    for (const std::size_t number : numbers) result.push_back(records.at(number));
    return result;
  }
};

/// A batch without records, which is kept for its last offset or for its producer's state (R1.3).
Batch empty_batch_of(const Batch& batch) {
  Batch result = batch;
  result.record_count = 0;
  result.encode(Codec::none, kBatchHeaderBytes);
  result.kept = OffsetRunsPtr{OffsetRuns{}};
  result.keys.reset();
  result.contents.reset();
  result.delete_horizon = kNever;
  return result;
}

/// The size of the batch. Timestamps are encoded relative to the first record, or to the delete horizon (KIP-534).
std::int32_t bytes_written(const Batch& batch, const RecordKeys& keys) {
  const std::int32_t first = batch.runs().front().first;
  const std::int64_t begin =
      milliseconds(batch.delete_horizon == kNever ? batch.timestamp(first) : batch.delete_horizon);
  std::int32_t bytes = kBatchHeaderBytes;
  auto key = keys.begin();
  for (const OffsetRun& run : batch.runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta, ++key)
      bytes += record_bytes_at(key->record_bytes, delta, milliseconds(batch.timestamp(delta)) - begin);
  return bytes;
}

/// The batch with only the retained records, at least one. It keeps its sequence numbers, so that the producer's next
/// batch is in sequence.
Batch rewritten(const Batch& batch, RetainedRecords retained, Instant horizon) {
  Instant newest = Instant::min();
  for (const OffsetRun& run : retained.runs)
    for (std::int32_t delta = run.first; delta < run.end(); ++delta) newest = std::max(newest, batch.timestamp(delta));
  Batch result = batch;
  result.record_count = retained.count();
  result.max_timestamp = newest;
  result.delete_horizon = horizon;
  if (result.record_count <= result.last_offset_delta) result.kept = OffsetRunsPtr{std::move(retained.runs)};
  if (result.contents) result.contents = RecordContentsPtr{batch.contents->visit(SelectRetained{retained.numbers})};
  result.encode(batch.codec, bytes_written(result, retained.keys));
  if (result.keys) result.keys = RecordKeysPtr{std::move(retained.keys)};
  return result;
}

/// Whether recovery needs this batch to restore the producer's last sequence number or its epoch.
bool holds_producer_state(const Batch& batch, const ProducerEntries& producers) {
  if (!batch.idempotent()) return false;
  const auto found = producers.find(batch.producer_id);
  if (found == producers.end()) return false;
  const ProducerEntry& known = found->second;
  if (known.batches.empty()) return batch.kind == Batch::Kind::control && batch.producer_epoch == known.epoch;
  return batch.last_offset() == known.batches.back().last_offset;
}

}  // namespace

std::int64_t CleanableRange::dirty_ratio() const {
  const std::int64_t total = clean_bytes + cleanable_bytes;
  return total == 0 ? 0 : cleanable_bytes * kMillion / total;
}

bool CleanableRange::due(const TopicConfig& config) const {
  if (cleanable_bytes == 0) return false;
  return overdue > Duration{} ||
         cleanable_bytes * kMillion > config.min_cleanable_dirty_ratio * (clean_bytes + cleanable_bytes);
}

CleanableRange cleanable(const Log& log, Offset cleaned, Offset high_watermark, Instant wall) {
  const TopicConfig& config = log.config();
  const Segments& segments = log.segments();
  const Offset active = segments.back().base;
  CleanableRange range;
  // If the checkpoint is outside the log, because of a truncation or a deletion, the whole log counts as dirty.
  const bool valid_checkpoint = cleaned.known() && cleaned >= log.log_start() && cleaned <= log.log_end();
  range.first_dirty = valid_checkpoint ? cleaned : log.log_start();
  range.first_uncleanable = std::min(log.last_stable_offset(high_watermark), active);
  const Offset from = log.segment_base(range.first_dirty);
  const bool endless = config.max_compaction_lag == kNever.time_since_epoch();
  for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
    const Segment& segment = segments[i];
    if (segment.base < from || range.first_dirty >= active) continue;
    if (config.min_compaction_lag > Duration{} && wall - segment.largest_timestamp < config.min_compaction_lag)
      range.first_uncleanable = std::min(range.first_uncleanable, segment.base);
    const bool empty = segments[i + 1].position == segment.position;
    if (!empty && !endless)
      range.overdue = std::max(range.overdue, wall - segment.first_timestamp - config.max_compaction_lag);
  }
  range.first_uncleanable = std::max(range.first_dirty, range.first_uncleanable);
  range.end = log.segment_base(range.first_uncleanable);
  const Offset dirty_from = log.segment_base(std::min(range.first_dirty, range.end));
  for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
    const std::int64_t bytes = segments[i + 1].position - segments[i].position;
    if (segments[i].base < range.first_dirty) range.clean_bytes += bytes;
    if (range.first_dirty < range.end && segments[i].base >= dirty_from && segments[i].base < range.end)
      range.cleanable_bytes += bytes;
  }
  return range;
}

CompactionPass::CompactionPass(const Log& log, const CleanableRange& range, Instant wall, bool keeps_last_batch)
    : wall_{wall}, end_{range.end}, keeps_last_batch_{keeps_last_batch} {
  INVARIANT(end_ <= log.segments().back().base, "the active segment stays as it is");
  build_offset_map(log, range.first_dirty);
  group_segments(log);
}

// Builds the offset map. It ignores records after the cleanable range and records of aborted transactions (R1.26).
void CompactionPass::build_offset_map(const Log& log, Offset from) {
  CleanedTransactions transactions;
  transactions.begin_range(log.aborted_index(), from, end_);
  for (const Batch& batch : log.batches()) {
    if (batch.next_offset() <= from) continue;
    if (batch.base_offset >= end_) break;
    offset_map_bytes_ += batch.size_bytes;
    if (batch.kind == Batch::Kind::control) {
      transactions.read_marker(batch);
      continue;
    }
    if (transactions.read_data(batch)) continue;
    each_record(batch, [&](std::size_t, std::int32_t delta, const RecordKey& key) {
      if (key.key != kNoKey && batch.base_offset + delta >= from) offset_map_[key.key] = batch.base_offset + delta;
    });
  }
}

// Adjacent segments are merged while their sizes before cleaning, and those of their indexes, fit into one segment.
void CompactionPass::group_segments(const Log& log) {
  constexpr std::int32_t kOffsetEntry = 8, kTimeEntry = 12;
  const Segments& segments = log.segments();
  const TopicConfig& config = log.config();
  std::int64_t bytes = 0, offset_index = 0, time_index = 0;
  for (std::size_t i = 0; i + 1 < segments.size() && segments[i].base < end_; ++i) {
    const Segment& segment = segments[i];
    const Offset end = segments[i + 1].base;
    const std::int64_t segment_bytes = segments[i + 1].position - segment.position;
    const std::int64_t offset_index_bytes = std::int64_t{kOffsetEntry} * segment.offset_entries;
    const std::int64_t time_index_bytes = std::int64_t{kTimeEntry} * segment.time_entries;
    const bool joins =
        !groups_.empty() && bytes + segment_bytes <= config.segment_bytes &&
        offset_index + offset_index_bytes <= config.segment_index_bytes &&
        time_index + time_index_bytes <= config.segment_index_bytes &&
        (segment_bytes == 0 || end - groups_.back().base - 1 <= std::numeric_limits<std::int32_t>::max());
    if (!joins) {
      groups_.push_back({segment.base, end});
      bytes = offset_index = time_index = 0;
    }
    groups_.back().end = end;
    bytes += segment_bytes;
    offset_index += offset_index_bytes;
    time_index += time_index_bytes;
  }
}

// R1.26, R1.27. A record without a key is always removed.
std::int64_t CompactionPass::Written::*CompactionPass::removal(const Batch& batch, Offset offset,
                                                               const RecordKey& key) const {
  if (key.key == kNoKey) return &Written::keyless;
  if (const auto newest = offset_map_.find(key.key); newest != offset_map_.end() && offset < newest->second)
    return &Written::superseded;
  return !key.tombstone || wall_ < batch.delete_horizon ? nullptr : &Written::tombstones;
}

// R1.27, R1.28. The first pass that finds a tombstone, or a marker without records, sets the delete horizon. A pass
// after the horizon removes it.
void CompactionPass::clean_batch(const Batch& batch, const Log& log, Batches& output, Written& written) {
  const bool marker = batch.kind == Batch::Kind::control;
  const bool discardable = marker ? transactions_.read_marker(batch) : transactions_.read_data(batch);
  const bool dropped = discardable && (!marker || batch.delete_horizon <= wall_);
  RetainedRecords retained;
  OffsetRuns removed;
  if (marker) {
    if (!dropped && batch.record_count > 0) retained.add(0, 0, {kNoKey, kMarkerRecordBytes, false});
  } else {
    each_record(batch, [&](std::size_t number, std::int32_t delta, const RecordKey& key) {
      const auto counter = dropped ? &Written::aborted : removal(batch, batch.base_offset + delta, key);
      if (counter == nullptr) return retained.add(number, delta, key);
      RetainedRecords::extend(removed, delta);
      if (batch.payload.client >= 0) ++(written.*counter);
    });
  }
  if (!removed.empty() && batch.payload.client >= 0)
    written.records.push_back({batch.payload, batch.base_offset, removed});
  if (retained.count() == 0) {
    if (holds_producer_state(batch, log.producers().entries()) || (keeps_last_batch_ && batch.next_offset() == end_))
      output.push_back(empty_batch_of(batch));
    return;
  }
  const bool sets_horizon = (marker ? discardable : retained.tombstones) && batch.delete_horizon == kNever;
  const Instant horizon = sets_horizon ? later(wall_, log.config().delete_retention) : batch.delete_horizon;
  if (!sets_horizon && retained.count() == batch.record_count)
    output.push_back(batch);
  else
    output.push_back(rewritten(batch, std::move(retained), horizon));
}

bool CompactionPass::fits(const Log& log) const {
  INVARIANT(!done(), "a pass ends with its last group");
  const Group& group = groups_[next_];
  return log.segment_base(group.base) == group.base && log.segment_base(group.end) == group.end;
}

CompactionPass::Written CompactionPass::write_next(Log& log) {
  INVARIANT(!done(), "a pass ends with its last group");
  const Group group = groups_[next_++];
  Written written{.upto = group.end, .bytes = std::exchange(offset_map_bytes_, 0), .records = {}};
  Batches output;
  transactions_.begin_range(log.aborted_index(), group.base, group.end);
  for (const Batch& batch : log.batches()) {
    if (batch.next_offset() <= group.base) continue;
    if (batch.base_offset >= group.end) break;
    written.bytes += batch.size_bytes;
    clean_batch(batch, log, output, written);
  }
  written.bytes += output.size_bytes();
  log.replace_segments(group.base, group.end, output, transactions_.take_kept());
  return written;
}

}  // namespace kafkasim::core
