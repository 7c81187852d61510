#include "sim/run/check/copy_fates.hpp"

#include <algorithm>
#include <iterator>

#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

// Answers questions about the offset `first`, and lowers `end` so that all offsets below it have the same answers.
struct UniformOffsets {
  std::int64_t first = 0, end = 0;

  bool below(std::int64_t limit) {
    if (first < limit) end = std::min(end, limit);
    return first < limit;
  }
  bool in(const IntervalSet& offsets) {
    const auto next = offsets.intervals().upper_bound(first);
    if (next != offsets.intervals().begin() && below(std::prev(next)->second)) return true;
    if (next != offsets.intervals().end()) below(next->first);
    return false;
  }
};

// The start offset of a share group jumps if retention passes it, or if a new leader resets it.
std::vector<PositionJump> share_jumps(const SharePartitionHistory& partition) {
  std::vector<PositionJump> jumps = partition.deleted;
  for (const ShareIncident& incident : partition.incidents)
    if (incident.archived && !incident.cause)
      for (const auto& [from, to] : incident.offsets.intervals()) jumps.push_back({from, to, incident.last});
  return jumps;
}

// A group that returns below its start is meant to read on from there. Reused offsets do not show that it has.
std::int64_t lowest_start(std::int64_t began, const IntervalSet& received, const IntervalSet& reused) {
  std::int64_t lowest = began;
  each_common_range(received, 0, began, [&](std::int64_t first, std::int64_t end) {
    each_gap(reused, first, end, [&](std::int64_t from, std::int64_t) { lowest = std::min(lowest, from); });
  });
  return lowest;
}

}  // namespace

CopyFates::CopyFates(const View& view, const GroupSpec& spec, TopicPartition tp, const FinalLog& log) : log_{log} {
  const GroupHistory& group = *view.history().group(spec.name);
  reads_committed_ = group.reads_committed(tp);
  starts_at_earliest_ = !spec.share() && spec.prototype.config.auto_offset_reset == OffsetReset::earliest;
  has_read_uncommitted_ = group.has_read_uncommitted;
  for (const auto& [epoch, offsets] : log.outline.aborted)
    for (const auto& [from, to] : offsets.intervals()) aborted_in_any_epoch_.insert(from, to);
  if (!log.is_current) {
    reading_ = group.in_deleted_topics.at({tp, log.outline.last});
    return;
  }
  reading_ = group.reading(tp);
  if (group.partitions.contains(tp))
    reading_.began = lowest_start(reading_.began, group.partitions.at(tp).handed_out, log.outline.reused);
  const GroupProgress progress{view, spec.name};
  reading_.reads_all = reading_.reads_all || (!reading_.has_started && progress.unread(tp) > 0);
  if (spec.share()) {
    share_ = view.share_history(spec.name)->find(tp);
    if (share_ == nullptr) return;
    reading_.jumps = share_jumps(*share_);
    due_again_ = &share_->excluded;
    return;
  }
  if (group.partitions.contains(tp)) due_again_ = &group.partitions.at(tp).due_again;
  reading_.position = std::max<std::int64_t>(0, progress.position(tp).value());
  resumes_at_ = reading_.position;
  if (const Offset committed = progress.committed(tp); committed.known())
    resumes_at_ = std::min(resumes_at_, committed.value());
  else if (progress.owner(tp) == nullptr && spec.prototype.config.auto_offset_reset == OffsetReset::earliest)
    resumes_at_ = 0;
}

CopyFate CopyFates::of_delivered(std::int64_t from, std::int64_t to) const {
  UniformOffsets offsets{from, to};
  const bool is_compacted = offsets.in(log_.outline.compacted), is_deleted = offsets.below(log_.start);
  const bool is_passed = share_ != nullptr ? offsets.in(share_->completed) : offsets.below(resumes_at_);
  const bool is_archived = share_ != nullptr && offsets.in(share_->archived);
  // A record that the group has passed by its own commit or seek is dropped, whatever compaction does later.
  const bool is_replaced = is_compacted && (!is_passed || (due_again_ != nullptr && offsets.in(*due_again_)));
  if (is_archived || is_replaced) return {offsets.end, is_archived ? Fate::archived : Fate::compacted};
  return {offsets.end, is_deleted || is_passed ? Fate::dropped : Fate::waiting};
}

CopyFate CopyFates::of_undelivered(const StoredCopy* copy, std::int64_t from, std::int64_t to) const {
  UniformOffsets offsets{from, to};
  const OffsetsByEpoch& by_epoch = log_.outline.aborted;
  const bool has_abort_marker = copy == nullptr
                                    ? offsets.in(aborted_in_any_epoch_)
                                    : by_epoch.contains(copy->epoch) && offsets.in(by_epoch.at(copy->epoch));
  const bool is_aborted = has_abort_marker || offsets.in(log_.aborted_in_log);
  const bool is_hidden = is_aborted && (!has_read_uncommitted_ || offsets.in(reading_.filtered) ||
                                        (reads_committed_ && !offsets.below(reading_.position)));
  const bool is_compacted = offsets.in(log_.outline.compacted);
  const bool is_deleted = offsets.below(log_.start);
  const bool is_passed = share_ != nullptr ? offsets.in(share_->completed) : offsets.below(reading_.position);
  const bool is_early = reading_.has_started ? (is_passed || is_deleted) && offsets.below(reading_.began) &&
                                                   (copy == nullptr || copy->number <= reading_.began_after)
                                             : !reading_.reads_all || is_deleted;
  CopyFate result;
  if (is_early) {
    const bool is_preloaded = copy != nullptr && copy->number == 0;
    result.fate = is_preloaded && !(is_deleted && starts_at_earliest_) ? Fate::not_meant : Fate::before_start;
    result.is_below_start = reading_.has_started && !is_hidden;
    result.is_deleted = is_deleted && !is_compacted;
  } else if (share_ != nullptr && offsets.in(share_->archived) && !offsets.in(log_.outline.reused)) {
    return {offsets.end, Fate::archived};  // its locks expired before poll() returned it
  } else {
    result.fate = is_passed ? Fate::skipped : is_deleted ? Fate::deleted : Fate::waiting;
    result.is_skipped = is_passed && !is_hidden && !is_compacted;
  }
  if (is_compacted) result.fate = Fate::compacted;
  // Otherwise the log has lost the commit marker, and the marker of a later transaction has aborted the records.
  if (is_aborted) result.fate = has_abort_marker ? Fate::aborted : Fate::failed_commit;
  result.end = offsets.end;
  return result;
}

}  // namespace kafkasim::sim
