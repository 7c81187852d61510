#include "core/log/log.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

constexpr std::int32_t kOffsetEntryBytes = 8;
constexpr std::int32_t kTimeEntryBytes = 12;  // one entry is kept free for the end of the segment

void reject_batch(AppendResult& result, ErrorCode error, const LocalDecision& ruling) {
  result.error = error;
  result.rejection = ruling;
}

LocalDecision timestamp_ruling(Duration ahead, const TopicConfig& config) {
  if (ahead > config.timestamp_after_max)
    return {Decision::timestamp_too_new, nanoseconds(config.timestamp_after_max), nanoseconds(ahead)};
  return {Decision::timestamp_too_old, nanoseconds(config.timestamp_before_max), nanoseconds(-ahead)};
}

/// LogValidator: a compacted topic needs a key in each record, and a CreateTime must be near the broker's clock. A
/// record without a key is not checked further. One invalid timestamp decides the error of the whole batch.
void validate_records(const Batch& batch, const TopicConfig& config, std::optional<Instant> wall,
                      AppendResult& result) {
  const auto misdated = [&](Instant at) {
    return at - *wall > config.timestamp_after_max || *wall - at > config.timestamp_before_max;
  };
  const bool check_keys = config.compacts && batch.lacks_keys;
  const bool check_times =
      wall && !config.log_append_time && (misdated(batch.max_timestamp) || misdated(batch.oldest_timestamp()));
  if (!check_keys && !check_times) return;
  OffsetRuns invalid;
  for (std::int32_t i = 0; i < batch.record_count; ++i) {
    if (check_keys && (!batch.keys || batch.keys->at(static_cast<std::size_t>(i)).key == kNoKey)) {
      if (result.error == ErrorCode::NONE) reject_batch(result, ErrorCode::INVALID_RECORD, {Decision::key_missing});
    } else if (check_times && misdated(batch.timestamp(i))) {
      reject_batch(result, ErrorCode::INVALID_TIMESTAMP, timestamp_ruling(batch.timestamp(i) - *wall, config));
    } else {
      continue;
    }
    if (!invalid.empty() && invalid.back().end() == i)
      ++invalid.back().count;
    else
      invalid.push_back({i, 1});
  }
  if (!invalid.empty()) result.record_errors = OffsetRunsPtr{std::move(invalid)};
}

/// The batch's part in what a segment knows of its records.
inline void enter(Segment& segment, const Batch& batch, std::int32_t interval, bool first) {
  segment.largest_timestamp = first ? batch.max_timestamp : std::max(segment.largest_timestamp, batch.max_timestamp);
  if (segment.bytes_since_entry > interval) {
    ++segment.offset_entries;
    if (segment.largest_timestamp > segment.last_time_entry) {
      ++segment.time_entries;
      segment.last_time_entry = segment.largest_timestamp;
    }
    segment.bytes_since_entry = 0;
  }
  segment.bytes_since_entry += batch.size_bytes;
}

}  // namespace

Log::Log(const TopicConfig& config, Offset start)
    : config_{config},
      segments_{Segment{.base = start}},
      producers_{start},
      log_start_{start},
      log_end_{start},
      flushed_end_{start},
      first_held_{start} {
  INVARIANT(start.known(), "a log begins somewhere");
}

// --- writing -------------------------------------------------------------------------------------------------------

AppendResult Log::append_as_leader(Batch& batch, LeaderEpoch epoch, std::optional<Instant> wall,
                                   const AppendTerms& terms) {
  INVARIANT(batch.record_count > 0, "a batch holds records");
  INVARIANT(batch.record_count == batch.last_offset_delta + 1, "a new batch has a record at each of its offsets");
  INVARIANT(batch.size_bytes > 0, "a batch has bytes");
  AppendResult result;
  if (batch.size_bytes > config_.max_message_bytes) {
    reject_batch(result, ErrorCode::MESSAGE_TOO_LARGE,
                 {Decision::batch_too_large, config_.max_message_bytes, batch.size_bytes});
    return result;
  }
  validate_records(batch, config_, wall, result);
  if (result.error != ErrorCode::NONE) return result;
  if (batch.needs_recompression(config_.compression)) [[unlikely]] {
    // Records that exist before the run have no `wall`, and must stay within the limits that they were checked for.
    const std::int32_t bytes = batch.uncompressed_bytes();
    if (wall || compressed_size(config_.compression, batch.payload_kind, bytes) < bytes)
      batch.encode(config_.compression, bytes);
    if (batch.size_bytes > config_.max_message_bytes) {
      reject_batch(result, ErrorCode::MESSAGE_TOO_LARGE,
                   {Decision::recompressed_too_large, config_.max_message_bytes, batch.size_bytes});
      return result;
    }
  }
  if (batch.size_bytes > config_.segment_bytes) {
    reject_batch(result, ErrorCode::RECORD_LIST_TOO_LARGE,
                 {Decision::larger_than_segment, config_.segment_bytes, batch.size_bytes});
    return result;
  }
  // Before the producer checks: a duplicate may roll (R1.7).
  roll_if_full(batch.size_bytes, batch.max_timestamp, log_end_, result);
  AppendTerms own_terms = terms;
  own_terms.knows_producer =
      batch.base_sequence > 0 && !earlier_producers_.empty() &&
      std::binary_search(earlier_producers_.begin(), earlier_producers_.end(), batch.producer_id);
  const ProducerCheck check = producers_.state().check(batch, own_terms);
  result.error = check.error;
  if (check.error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER)
    result.rejection = {Decision::sequence_out_of_order, check.expected_sequence, batch.base_sequence};
  if (check.duplicate) {
    result.duplicate = true;
    result.first_offset = check.duplicate->first_offset;
    result.last_offset = check.duplicate->last_offset;
  }
  if (!result.appended()) return result;
  batch.base_offset = log_end_;
  batch.leader_epoch = epoch;
  write(SharedBatch{batch}, result);
  flush_if_due(result);
  return result;
}

AppendResult Log::append_as_follower(std::span<const SharedBatch> fetched) {
  INVARIANT(!fetched.empty(), "an append holds a batch");
  AppendResult result;
  std::int64_t bytes = 0;
  Instant newest = fetched.front()->max_timestamp;
  for (const SharedBatch& batch : fetched) {
    bytes += batch->size_bytes;
    newest = std::max(newest, batch->max_timestamp);
  }
  if (bytes > config_.segment_bytes) {
    result.error = ErrorCode::RECORD_LIST_TOO_LARGE;
    return result;
  }
  roll_if_full(bytes, newest, fetched.front()->base_offset, result);
  for (const SharedBatch& shared : fetched) {
    const Batch& batch = *shared;
    INVARIANT(batch.base_offset >= log_end_, "a follower appends at or above its log end (R1.9)");
    INVARIANT(batch.leader_epoch.known(), "the leader stamped it");
    INVARIANT(batch.record_count <= batch.last_offset_delta + 1, "a batch has an offset for each record");
    write(shared, result);
  }
  result.first_offset = fetched.front()->base_offset;
  flush_if_due(result);
  return result;
}

// R1.11: by size, by record time, or because an index is full.
void Log::roll_if_full(std::int64_t bytes, Instant newest, Offset base, AppendResult& result) {
  const Segment& active = segments_.back();
  const std::int64_t active_bytes = end_position_ - active.position;
  if (active_bytes == 0) return;
  const bool full = active_bytes > config_.segment_bytes - bytes ||
                    active.offset_entries >= config_.segment_index_bytes / kOffsetEntryBytes ||
                    active.time_entries >= config_.segment_index_bytes / kTimeEntryBytes - 1;
  // Age is counted in record time, from the segment's first batch. No record waits longer for compaction than it may.
  const Duration longest =
      config_.compacts ? std::min(config_.segment_ms, config_.max_compaction_lag) : config_.segment_ms;
  if (!full && newest - active.first_timestamp <= longest) return;
  roll(base);
  result.rolled = true;
  result.flushed_to = flushed_end_;
  if (!full) result.roll = longest == config_.segment_ms ? Decision::rolled_by_age : Decision::rolled_by_compaction_lag;
}

void Log::roll() {
  if (segments_.back().base != log_end_) roll(log_end_);
}

void Log::roll(Offset base) {
  segments_.push_back({.base = base, .position = end_position_});
  flushed_end_ = log_end_;  // the finished segment is fsynced (R1.13)
  producers_.reach(base);
  producers_.take_snapshot();
}

void Log::write(SharedBatch shared, AppendResult& result) {
  const Batch& batch = *shared;
  Segment& active = segments_.back();
  const bool first = active.position == end_position_;
  if (first) active.first_timestamp = batch.max_timestamp;
  enter(active, batch, config_.index_interval_bytes, first);
  epochs_.assign(batch.leader_epoch, batch.base_offset);
  batches_.push_back(std::move(shared), end_position_);
  end_position_ += batch.size_bytes;
  log_end_ = batch.next_offset();
  if (batch.idempotent())
    if (const auto ended = producers_.update(batch); ended && ended->aborted) aborted_.push_back(*ended);
  producers_.reach(log_end_);
  result.first_offset = batch.base_offset;
  result.last_offset = batch.last_offset();
}

void Log::flush_if_due(AppendResult& result) {
  if (log_end_ - flushed_end_ >= config_.flush_messages) {  // R1.7 step 10
    flush();
    result.synced = true;
    result.flushed_to = flushed_end_;
  }
}

bool Log::truncate_to(Offset to) {
  INVARIANT(to.known(), "a cut is made at an offset");
  if (to >= log_end_) {
    epochs_.truncate_from_end(log_end_);
    return false;
  }
  if (to < segments_.front().base) {
    truncate_fully(to);
    return true;
  }
  INVARIANT(to >= first_held_, "what is cut off was not retired");
  const std::size_t kept = index_of(to);
  end_position_ = position_of(kept);
  batches_.truncate(kept);

  for (; segments_.back().base > to; segments_.pop_back()) producers_.delete_snapshot(segments_.back().base);
  look_over_active_segment();
  epochs_.truncate_from_end(to);
  log_end_ = to;
  if (defects_) drop_defects_from(to);
  log_start_ = std::min(log_start_, to);
  flushed_end_ = std::min(flushed_end_, to);
  std::erase_if(aborted_, [to](const CompletedTransaction& one) { return one.marker >= to; });
  rebuild_producers(to);
  return true;
}

// After a cut: largest timestamp (R1.16) and index entries of what is left.
void Log::look_over_active_segment() {
  Segment& active = segments_.back();
  bool first = active.base >= first_held_;
  INVARIANT(first || retired_segment_.base == active.base, "the newest of what was retired lies in the active segment");
  Segment left = first ? active.emptied() : retired_segment_;
  for (std::size_t i = index_of(std::max(active.base, first_held_)); i < batches_.size(); ++i, first = false)
    enter(left, batches_[i], config_.index_interval_bytes, first);
  left.bytes_since_entry = 0;  // the count begins anew
  active = left;
}

void Log::truncate_fully(Offset start) { *this = Log{config_, start}; }

void Log::replace_segments(Offset base, Offset end, const Batches& left,
                           const std::vector<CompletedTransaction>& aborted) {
  const std::size_t first = segment_of(base), next = segment_of(end);
  INVARIANT(first < next && segments_[first].base == base && segments_[next].base == end,
            "whole segments are replaced, never the active one");
  INVARIANT(first_held_ <= base, "what is written anew was not retired");
  const std::size_t kept_before = index_of(base), kept_from = index_of(end);
  std::int64_t position = segments_[next].position - left.size_bytes();
  const std::int64_t freed = position - segments_[first].position;
  // An empty file keeps its date: it counts as what was in it last.
  Segment cleaned{.base = base,
                  .position = position,
                  .first_timestamp = segments_[first].first_timestamp,
                  .largest_timestamp = segments_[next - 1].largest_timestamp};
  HeldBatches batches;
  for (std::size_t i = 0; i < kept_before; ++i) batches.push_back(batches_.entry(i).batch, position_of(i) + freed);
  for (const SharedBatch& batch : left.shared()) {
    const bool opens = &batch == left.shared().data();
    if (opens) cleaned.first_timestamp = batch->max_timestamp;
    enter(cleaned, *batch, config_.index_interval_bytes, opens);
    batches.push_back(batch, position);
    position += batch->size_bytes;
  }
  for (std::size_t i = kept_from; i < batches_.size(); ++i) batches.push_back(batches_.entry(i).batch, position_of(i));
  batches_ = std::move(batches);
  for (std::size_t i = 0; i < first; ++i) segments_[i].position += freed;
  for (std::size_t i = first + 1; i < next; ++i) producers_.delete_snapshot(segments_[i].base);
  segments_[first] = cleaned;
  segments_.erase(segments_.begin() + static_cast<std::ptrdiff_t>(first) + 1,
                  segments_.begin() + static_cast<std::ptrdiff_t>(next));
  std::erase_if(aborted_, [&](const CompletedTransaction& one) { return one.marker >= base && one.marker < end; });
  const auto behind = std::find_if(aborted_.begin(), aborted_.end(),
                                   [&](const CompletedTransaction& one) { return one.marker >= end; });
  aborted_.insert(behind, aborted.begin(), aborted.end());
}

void Log::move_log_start(Offset to) {
  INVARIANT(to <= log_end_, "a log starts inside itself");
  log_start_ = to;
  epochs_.truncate_from_start(to);
  producers_.log_start_moved(to);
}

void Log::expire_producers(Instant wall, Duration age) {
  producers_.expire(wall, age);
  retired_producers_.expire(wall, age);
  if (wall - kStart >= age) earlier_producers_.clear();
}

void Log::add_earlier_producer(ProducerId producer) {
  earlier_producers_.insert(std::upper_bound(earlier_producers_.begin(), earlier_producers_.end(), producer), producer);
}

// --- durability ----------------------------------------------------------------------------------------------------

std::int64_t Log::bytes_from_segment_of(Offset recovery_point) const {
  return end_position_ - segments_[segment_of(recovery_point)].position;
}

Offset Log::lose_after(Offset durable_end) {
  const Offset end = std::max(durable_end, flushed_end_);
  if (end < log_end_) {
    INVARIANT(end >= first_held_, "only durable batches are retired");
    const std::size_t kept = index_of(end);  // a batch that reaches above is torn and goes as a whole
    const Offset checkpointed_start = log_start_;
    truncate_to(kept == 0 ? first_held_ : batches_[kept - 1].next_offset());
    if (log_end_ < checkpointed_start) truncate_fully(checkpointed_start);  // starts anew there (R1.34)
  }
  return log_end_;
}

void Log::lose_from(Offset to) {
  INVARIANT(to.known(), "a loss begins at an offset");
  if (to >= log_end_) return;
  if (to < log_start_ || to < first_held_) {
    truncate_fully(log_start_);
    return;
  }
  const std::size_t kept = index_of(to);
  truncate_to(kept == 0 ? first_held_ : batches_[kept - 1].next_offset());
  if (log_end_ < log_start_) truncate_fully(log_start_);
}

void Log::load(std::optional<Offset> recovery_point) {
  // The files say where the log ends: behind its last batch, also when a cut had gone into one.
  const Offset last = batches_.empty() ? first_held_ : batches_.back().next_offset();
  log_end_ = std::max(last, segments_.back().base);
  if (log_end_ < log_start_) return truncate_fully(log_start_);
  flushed_end_ = std::min(flushed_end_, log_end_);
  epochs_.truncate_from_end(log_end_);
  epochs_.truncate_from_start(log_start_);
  if (recovery_point)
    recover_producers(*recovery_point);
  else
    producers_.take_snapshot();  // as the clean stop did
  load_producers(!recovery_point);
}

// --- memory --------------------------------------------------------------------------------------------------------

void Log::retire_below(Offset offset) {
  if (offset <= first_held_) return;
  forget_first(index_of(std::min(offset, log_end_)));
}

std::int64_t Log::retired_gaps(Offset from, Offset to, bool read_committed) const {
  if (from >= to) return 0;
  const auto below = [](const std::vector<Offset>& offsets, Offset end) {
    return static_cast<std::size_t>(std::lower_bound(offsets.begin(), offsets.end(), end) - offsets.begin());
  };
  auto gaps = static_cast<std::int64_t>(below(retired_markers_, to) - below(retired_markers_, from));
  if (!read_committed) return gaps;
  for (std::size_t i = below(retired_aborted_, from) / 2 * 2; i < retired_aborted_.size() && retired_aborted_[i] < to;
       i += 2)
    gaps += std::min(to, retired_aborted_[i + 1]) - std::max(from, retired_aborted_[i]);
  return gaps;
}

void Log::forget_first(std::size_t count) {
  if (count == 0) return;
  first_held_ = batches_[count - 1].next_offset();
  for (std::size_t at = 0; at < count; ++at) {
    batches_.look_ahead(at);
    const Batch& oldest = batches_[at];
    // Retention has taken the segments of what it deletes already.
    if (oldest.base_offset >= segments_.front().base) {
      const Segment& its = segments_[segment_of(oldest.base_offset)];
      const bool first = retired_segment_.base != its.base;
      if (first) retired_segment_ = its.emptied();
      enter(retired_segment_, oldest, config_.index_interval_bytes, first);
      if (oldest.kind == Batch::Kind::control) {
        retired_markers_.push_back(oldest.base_offset);
      } else if (oldest.transactional && was_aborted(oldest)) {
        if (retired_aborted_.empty() || retired_aborted_.back() != oldest.base_offset)
          retired_aborted_.resize(retired_aborted_.size() + 2, oldest.base_offset);
        retired_aborted_.back() = oldest.next_offset();
      }
    }
    if (oldest.idempotent()) retired_producers_.update(oldest);
  }
  batches_.pop_front(count);
  retired_producers_.on_high_watermark(first_held_);
}

DEFINE_SPECIAL_MEMBERS(Log)

}  // namespace kafkasim::core
