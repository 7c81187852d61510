#include "core/log/producer_state_manager.hpp"

#include <algorithm>

namespace kafkasim::core {

void ProducerStateManager::take_snapshot() {
  if (end_ <= snapshot_end_) return;
  ProducerEntries newest = state_.entries();
  for (auto& [id, producer] : newest)
    if (producer.batches.size() > 1) producer.batches = {producer.batches.back()};
  snapshots_[end_] = SharedValue<ProducerEntries>{std::move(newest)};
  snapshot_end_ = end_;
}

void ProducerStateManager::log_start_moved(Offset log_start) {
  state_.on_high_watermark(log_start);  // forgets the transactions that ended below it
  end_ = std::max(end_, log_start);
  snapshot_end_ = snapshots_.empty() ? log_start : snapshots_.rbegin()->first;
}

void ProducerStateManager::truncate_and_reload(Offset log_start, Offset log_end) {
  for (auto it = snapshots_.begin(); it != snapshots_.end();)
    it = it->first > log_end || it->first <= log_start ? snapshots_.erase(it) : std::next(it);
  if (log_end == end_) return log_start_moved(log_start);
  state_.reload(snapshots_.empty() ? ProducerEntries{} : *snapshots_.rbegin()->second);
  end_ = snapshot_end_ = snapshots_.empty() ? log_start : snapshots_.rbegin()->first;
}

void ProducerStateManager::restart() {
  state_ = {};
  end_ = snapshot_end_ = Offset{0};
}

void ProducerStateManager::delete_snapshot(Offset base) { snapshots_.erase(base); }

}  // namespace kafkasim::core
