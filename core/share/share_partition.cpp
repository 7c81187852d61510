#include "core/share/share_partition.hpp"

#include <algorithm>
#include <iterator>

#include "core/base/invariant.hpp"
#include "core/share/share_state.hpp"

namespace kafkasim::core {

SharePartition::SharePartition(const ShareState& state, const ShareGroupSettings& settings)
    : key_{state.key},
      leader_epoch_{state.leader_epoch},
      settings_{settings},
      start_{state.start_offset},
      end_{start_} {
  for (const ShareStateBatch& batch : state.batches) {
    INVARIANT(batch.state != ShareRecordState::acquired, "acquisitions are not stored");
    extend(batch.first);  // an earlier leader may have delivered these offsets, but nothing was written for them
    insert({batch, batch.first, batch.last - batch.first + 1});
  }
  advance_start();
}

void SharePartition::insert(Range range) {
  INVARIANT(range.records.first == end_, "the in-flight ranges have no holes and do not overlap");
  end_ = range.records.last + 1;
  index(range);
  ranges_.emplace_hint(ranges_.end(), range.records.first, std::move(range));
}

void SharePartition::extend(Offset end) {
  if (end > end_) insert({{end_, end - 1}, end_, end - end_});
}

void SharePartition::index(const Range& range) {
  const ShareStateBatch& records = range.records;
  const bool held = records.state == ShareRecordState::acquired;
  INVARIANT(held != range.holder.member_id.empty(), "exactly the acquired records have a holder");
  INVARIANT(records.delivery_count <= settings_.delivery_count_limit, "a delivery count stays within the limit");
  if (records.state == ShareRecordState::available) available_.insert(records.first);
  if (held) acquired_ += range.size();
  if (held && !range.transition) locks_.emplace(range.lock_expiry, records.first);
  if (is_complete(records.state)) completed_ += range.size();
}

void SharePartition::unindex(const Range& range) {
  available_.erase(range.records.first);
  locks_.erase({range.lock_expiry, range.records.first});
  if (range.records.state == ShareRecordState::acquired) acquired_ -= range.size();
  if (is_complete(range.records.state)) completed_ -= range.size();
}

SharePartition::Ranges::iterator SharePartition::split(Offset offset) {
  const auto next = ranges_.lower_bound(offset);
  if (next == ranges_.begin() || std::prev(next)->second.records.last < offset) return next;
  Range& head = std::prev(next)->second;
  Range tail = head;
  tail.records.first = offset;
  edit(head, [&](Range& range) { range.records.last = offset - 1; });
  index(tail);
  return ranges_.emplace_hint(next, offset, std::move(tail));
}

ErrorCode SharePartition::check(const std::string& member_id, const AcknowledgementBatch& batch) const {
  if (batch.last < start_) return ErrorCode::NONE;
  if (ranges_.empty()) return ErrorCode::INVALID_RECORD_STATE;
  if (batch.last >= end_) return ErrorCode::INVALID_REQUEST;
  if (batch.type == AcknowledgeType::renew && !settings_.renew_acknowledge_enable)
    return ErrorCode::INVALID_RECORD_STATE;
  auto at = std::prev(ranges_.upper_bound(std::max(batch.first, start_)));
  for (; at != ranges_.end() && at->first <= batch.last; ++at)
    if (at->second.holder.member_id != member_id || at->second.transition) return ErrorCode::INVALID_RECORD_STATE;
  return ErrorCode::NONE;
}

SharePartition::Change SharePartition::acknowledge(const std::string& member_id,
                                                   const std::vector<AcknowledgementBatch>& batches,
                                                   std::uint64_t write, Turn& turn) {
  for (const AcknowledgementBatch& batch : batches)
    if (const ErrorCode error = check(member_id, batch); error != ErrorCode::NONE) return {error};
  std::vector<ShareStateBatch> changed;
  for (const AcknowledgementBatch& batch : batches) {
    each_range(batch.first, batch.last, [&](Range& range) {
      switch (batch.type) {
        case AcknowledgeType::gap:
          return begin_transition(range, {write, ShareRecordState::archived, ShareCause::gap}, changed);
        case AcknowledgeType::accept:
          return begin_transition(range, {write, ShareRecordState::acknowledged, ShareCause::accepted}, changed);
        case AcknowledgeType::release:
          return begin_transition(range, {write, state_after_release(range), ShareCause::released}, changed);
        case AcknowledgeType::reject:
          return begin_transition(range, {write, ShareRecordState::archived, ShareCause::rejected}, changed);
        case AcknowledgeType::renew:
          edit(range, [&](Range& renewed) { renewed.lock_expiry = later(turn.now, settings_.record_lock_duration); });
          return turn.out.note(ShareRecordsChanged{key_, range.records, ShareCause::renewed, range.holder.client_id});
      }
    });
  }
  return change_of(std::move(changed));
}

SharePartition::Change SharePartition::release(const std::string& member_id, ShareCause cause, std::uint64_t write) {
  std::vector<ShareStateBatch> changed;
  for (auto& [first, range] : ranges_)
    if (range.holder.member_id == member_id && !range.transition)
      begin_transition(range, {write, state_after_release(range), cause}, changed);
  return change_of(std::move(changed));
}

SharePartition::Change SharePartition::expire_locks(Turn& turn) {
  std::vector<Offset> expired;
  for (auto at = locks_.begin(); at != locks_.end() && at->first <= turn.now; ++at) expired.push_back(at->second);
  std::ranges::sort(expired);
  std::vector<ShareStateBatch> changed;
  for (const Offset first : expired) {
    Range& range = ranges_.at(first);
    set_state(range, state_after_release(range), ShareCause::lock_expired, turn);
    append_merged(changed, range.records);
  }
  return change_of(std::move(changed));
}

void SharePartition::finish_write(std::uint64_t write, const ShareState& change, bool succeeded, Turn& turn) {
  for (const ShareStateBatch& batch : change.batches) {
    each_range(batch.first, batch.last, [&](Range& range) {
      if (!range.transition || range.transition->write != write) return;
      if (succeeded)
        set_state(range, range.transition->state, range.transition->cause, turn);
      else
        edit(range, [](Range& held) { held.transition.reset(); });
    });
  }
  advance_start();
}

ShareRecordState SharePartition::state_after_release(const Range& range) const {
  const bool at_limit = range.records.delivery_count >= settings_.delivery_count_limit;
  return at_limit ? ShareRecordState::archived : ShareRecordState::available;
}

void SharePartition::begin_transition(Range& range, const Range::Transition& transition,
                                      std::vector<ShareStateBatch>& batches) {
  INVARIANT(!range.transition, "a delivery attempt ends once");
  edit(range, [&](Range& held) { held.transition = transition; });
  append_merged(batches, {range.records.first, range.records.last, transition.state, range.records.delivery_count});
}

void SharePartition::set_state(Range& range, ShareRecordState state, ShareCause cause, Turn& turn) {
  INVARIANT(!is_complete(range.records.state), "a complete record keeps its state");
  std::string member = range.holder.client_id;
  edit(range, [&](Range& changed) {
    changed.records.state = state;
    changed.holder = {};
    changed.lock_expiry = kNever;
    changed.transition.reset();
  });
  turn.out.note(ShareRecordsChanged{key_, range.records, cause, std::move(member)});
}

// The start offset advances only after the write, so the stored start offset trails the actual one.
SharePartition::Change SharePartition::change_of(std::vector<ShareStateBatch> batches) const {
  if (batches.empty()) return {};
  return {ErrorCode::NONE, ShareState{key_, leader_epoch_, start_, std::move(batches)}};
}

void SharePartition::advance_start() {
  while (!ranges_.empty() && is_complete(ranges_.begin()->second.records.state)) {
    const Range& range = ranges_.begin()->second;
    INVARIANT(range.records.first == start_, "the start offset passes only complete records");
    start_ = range.records.last + 1;
    unindex(range);
    ranges_.erase(ranges_.begin());
  }
}

}  // namespace kafkasim::core
