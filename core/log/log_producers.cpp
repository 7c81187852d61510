// Rebuilds a log's producer state after a truncation or a restart (UnifiedLog.rebuildProducerState, LogLoader; R4.6,
// R4.7).
#include <algorithm>

#include "core/log/log.hpp"

namespace kafkasim::core {

/// Loads the newest snapshot in [log start, end) and replays the batches after it. The replay is skipped if the log had
/// no producers before a truncation.
void Log::rebuild_producers(Offset end) {
  const bool no_producers = producers_.state().entries().empty() && producers_.end() >= end;
  producers_.truncate_and_reload(log_start_, end);
  if (!no_producers && producers_.end() < end) {
    for (std::size_t i = segment_of(producers_.end()); i < segments_.size() && segments_[i].base < end; ++i) {
      const Offset from = std::max({segments_[i].base, producers_.end(), log_start_});
      producers_.reach(from);
      if (i + 2 >= segments_.size()) producers_.take_snapshot();  // at the beginning of the last two segments
      tell_producers(from, i + 1 == segments_.size() ? end : std::min(end, segments_[i + 1].base));
    }
  }
  producers_.reach(end);
  producers_.take_snapshot();
}

/// Replays the batches that end above `from` and at or below `to`. Of the batches that were retired from memory, only
/// each producer's newest are known.
void Log::tell_producers(Offset from, Offset to) {
  if (from < first_held_) producers_.absorb(retired_producers_, from, to);
  for (std::size_t i = index_of(std::max(from, first_held_)); i < batches_.size(); ++i) {
    if (batches_[i].next_offset() > to) return;
    producers_.update(batches_[i]);
  }
}

/// The end of the last batch in the segment [base, end), or `base` if it has none. It is below `end` after a truncation
/// inside a batch.
Offset Log::written_end(Offset base, Offset end) const {
  if (end <= first_held_) return end;
  const std::size_t next_index = index_of(end);
  return std::max(base, next_index == 0 ? first_held_ : batches_[next_index - 1].next_offset());
}

/// Scans whole segments, starting with that of the recovery point. This includes batches below the log start offset.
void Log::recover_producers(Offset recovery_point) {
  for (std::size_t i = segment_of(recovery_point); i < segments_.size(); ++i) {
    const Offset base = segments_[i].base;
    const Offset end = i + 1 == segments_.size() ? log_end_ : segments_[i + 1].base;
    producers_.restart();
    rebuild_producers(base);
    tell_producers(base, end);
    producers_.reach(written_end(base, end));
    producers_.take_snapshot();
  }
}

void Log::load_producers(bool clean) {
  producers_.restart();
  producers_.remove_stray_snapshots(segments_.back().base, [this](Offset offset) {
    return std::ranges::any_of(segments_, [&](const Segment& segment) { return segment.base == offset; });
  });
  if (!clean || !producers_.snapshots().empty()) return rebuild_producers(log_end_);
  // A clean shutdown writes a snapshot if there is producer state, so this log has none.
  for (std::size_t i = segments_.size() < 2 ? 0 : segments_.size() - 2; i < segments_.size(); ++i) {
    producers_.reach(segments_[i].base);
    producers_.take_snapshot();
  }
  producers_.reach(log_end_);
  producers_.take_snapshot();
}

}  // namespace kafkasim::core
