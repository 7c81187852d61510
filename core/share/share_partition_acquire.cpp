// Selects the records that a ShareFetch acquires (R5.63, R5.64, R5.67).
#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/share/share_partition.hpp"
#include "core/share/share_state.hpp"

namespace kafkasim::core {
namespace {

// The end of the whole batches from index `first` on that fit into `max_bytes`. The first batch always counts.
Offset end_within_bytes(const Log& log, std::size_t first, std::int64_t max_bytes) {
  const HeldBatches& batches = log.batches();
  const std::int64_t limit = batches.entry(first).position + max_bytes;
  if (limit >= log.end_position()) return log.log_end();
  const std::size_t too_large = batches.first_above(log.offset_at_position(limit + 1)) - 1;
  return std::max(batches[first].next_offset(), batches[too_large].base_offset);
}

}  // namespace

/// The progress of one call of acquire().
struct SharePartition::Acquiring {
  const ShareHolder& holder;
  Instant lock_expiry;
  bool record_limit;
  Offset end;              // no offset from here on is acquired
  std::int64_t remaining;  // whole batches can make it negative
  std::vector<ShareStateBatch> locked{};
};

Offset SharePartition::readable_end(const Log& log, Offset high_watermark) const {
  return settings_.read_committed ? log.last_stable_offset(high_watermark) : high_watermark;
}

std::int64_t SharePartition::acquirable_bytes(const Log& log, Offset high_watermark, Turn& turn) {
  if (available_.empty() && end_ - start_ >= settings_.partition_max_record_locks) return 0;
  if (next_fetch_offset() < log.log_start()) {
    follow_log_start(log.log_start(), turn);
    return acquirable_bytes(log, high_watermark, turn);
  }
  return log.readable_bytes(next_fetch_offset(), readable_end(log, high_watermark));
}

void SharePartition::follow_log_start(Offset log_start, Turn& turn) {
  extend(log_start);
  each_range(start_, log_start - 1, [&](Range& range) {
    if (range.transition && is_complete(range.transition->state))
      set_state(range, range.transition->state, range.transition->cause, turn);
    else if (!is_complete(range.records.state))
      set_state(range, ShareRecordState::archived, ShareCause::deleted, turn);
  });
  advance_start();
}

SharePartition::Acquisition SharePartition::acquire(const Log& log, Offset high_watermark, const ShareHolder& holder,
                                                    const Limits& limits, Turn& turn) {
  const Offset fetch_offset = next_fetch_offset();
  const std::size_t first_batch = log.batches().first_above(fetch_offset);
  if (const Offset base = log.batches()[first_batch].base_offset; base > fetch_offset) {
    extend(base);
    each_range(fetch_offset, base - 1, [&](Range& range) {
      if (range.records.state == ShareRecordState::available)
        set_state(range, ShareRecordState::archived, ShareCause::compacted, turn);
    });
    advance_start();
  }
  Acquiring acquiring{holder, later(turn.now, settings_.record_lock_duration), limits.record_limit,
                      std::min(readable_end(log, high_watermark), end_within_bytes(log, first_batch, limits.max_bytes)),
                      std::min(limits.max_records, settings_.partition_max_record_locks - (end_ - start_))};
  if (acquiring.remaining <= 0) {  // at the limit, only records that are already in flight can be acquired
    acquiring.remaining = limits.max_records;
    acquiring.end = std::min(acquiring.end, end_);
  }
  while (acquiring.remaining > 0 && next_fetch_offset() < acquiring.end) {
    if (available_.empty() || ranges_.at(next_fetch_offset()).records.delivery_count == 0)
      acquire_first_time(log, acquiring);
    else if (!acquire_again(acquiring))
      break;
  }
  return finish_acquisition(log, acquiring, turn);
}

// The records become one in-flight batch, which ends with a batch of the log.
void SharePartition::acquire_first_time(const Log& log, Acquiring& acquiring) {
  const Offset first = next_fetch_offset();
  const Offset bound = first == end_ ? acquiring.end : std::min(acquiring.end, ranges_.at(first).records.last + 1);
  Offset end = std::min(bound, first + acquiring.remaining);
  if (const Batch* batch = log.batch_at(end - 1); batch != nullptr && !acquiring.record_limit)
    end = std::min(bound, batch->next_offset());
  extend(end);
  each_range(first, end - 1, [&](Range& range) {
    range.batch_first = first;
    range.batch_size = end - first;
  });
  lock(first, end - first, acquiring);
}

// Acquires the available records of the next in-flight batch. Returns false if the fetch must acquire nothing more.
// Records that have failed often are delivered in ever smaller parts, so that one bad record does not archive others.
bool SharePartition::acquire_again(Acquiring& acquiring) {
  const std::int32_t limit = settings_.delivery_count_limit;
  const std::int32_t throttled_from = std::max(2, (limit + 1) / 2);
  const Range& front = ranges_.at(next_fetch_offset());
  const std::int64_t batch_size = front.batch_size;
  const Offset end = std::min(acquiring.end, front.batch_first + batch_size);
  std::vector<ShareStateBatch> candidates;
  bool throttled = false;
  for (auto first = available_.begin(); first != available_.end() && *first < end; ++first) {
    candidates.push_back(ranges_.at(*first).records);
    throttled = throttled || candidates.back().delivery_count >= throttled_from;
  }
  if (throttled && !acquiring.locked.empty()) return false;

  std::int64_t allowed = acquiring.record_limit ? acquiring.remaining : batch_size;
  std::int64_t taken = 0;
  for (const ShareStateBatch& records : candidates) {
    if (limit > 2 && records.delivery_count == limit - 1)
      allowed = 1;  // the last attempt delivers a record alone
    else if (const std::int32_t excess = records.delivery_count - throttled_from; excess >= 0)
      allowed = std::min(allowed, std::max<std::int64_t>(1, batch_size >> (excess + 1)));
    const std::int64_t count = std::min(allowed - taken, std::min(end, records.last + 1) - records.first);
    if (count <= 0) break;
    lock(records.first, count, acquiring);
    taken += count;
  }
  return !throttled;
}

void SharePartition::lock(Offset first, std::int64_t count, Acquiring& acquiring) {
  each_range(first, first + (count - 1), [&](Range& range) {
    INVARIANT(range.records.state == ShareRecordState::available, "a record has at most one holder");
    edit(range, [&](Range& locked) {
      locked.records.state = ShareRecordState::acquired;
      ++locked.records.delivery_count;
      locked.holder = acquiring.holder;
      locked.lock_expiry = acquiring.lock_expiry;
    });
    append_merged(acquiring.locked, range.records);
  });
  acquiring.remaining -= count;
}

// Reads the batches of the locked records, and archives those of aborted transactions.
SharePartition::Acquisition SharePartition::finish_acquisition(const Log& log, const Acquiring& acquiring, Turn& turn) {
  if (acquiring.locked.empty()) return {};
  Acquisition result;
  const HeldBatches& batches = log.batches();
  std::size_t next = batches.first_above(acquiring.locked.front().first);
  for (; next < batches.size() && batches[next].base_offset <= acquiring.locked.back().last; ++next) {
    result.batches.push_back(batches.entry(next).batch);
    if (!settings_.read_committed || !log.was_aborted(batches[next])) continue;
    each_range(batches[next].base_offset, batches[next].last_offset(), [&](Range& range) {
      if (range.records.state != ShareRecordState::acquired) return;
      range.holder.client_id.clear();  // the member does not receive these records
      set_state(range, ShareRecordState::archived, ShareCause::aborted, turn);
    });
  }
  for (const ShareStateBatch& locked : acquiring.locked) {
    each_range(locked.first, locked.last, [&](const Range& range) {
      if (range.records.state != ShareRecordState::acquired) return;
      append_merged(result.acquired, range.records);
      result.count += range.size();
    });
  }
  for (const ShareStateBatch& records : result.acquired)
    turn.out.note(ShareRecordsChanged{key_, records, ShareCause::fetched, acquiring.holder.client_id});
  advance_start();
  if (result.acquired.empty()) return {};
  return result;
}

}  // namespace kafkasim::core
