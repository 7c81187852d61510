// The producer state of a log and its snapshot files (ProducerStateManager; R4.6, R4.7).
#pragma once

#include <cstdint>
#include <iterator>
#include <optional>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_value.hpp"
#include "core/log/producer_state.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// The producer snapshot files by their end offset. A file holds only the newest batch of each producer.
using ProducerSnapshots = DenseMap<Offset, SharedValue<ProducerEntries>>;

/// The log passes it every batch in order with update(), and then calls reach() with the offset after them. After a
/// truncation or a restart, log_producers.cpp rebuilds the state from a snapshot and the batches after it.
class ProducerStateManager {
 public:
  ProducerStateManager() = default;
  /// The state of an empty log that begins at `start`.
  explicit ProducerStateManager(Offset start) : end_{start}, snapshot_end_{start} {}

  const ProducerState& state() const { return state_; }
  /// The offset up to which state() reflects the log (mapEndOffset).
  Offset end() const { return end_; }
  const ProducerSnapshots& snapshots() const { return snapshots_; }

  /// These five forward to ProducerState, which describes them.
  std::optional<CompletedTransaction> update(const Batch& batch) { return state_.update(batch); }
  void on_high_watermark(Offset high_watermark) { state_.on_high_watermark(high_watermark); }
  std::uint64_t begin_verification(const Batch& batch, bool bumps_epoch, Instant wall) {
    return state_.begin_verification(batch, bumps_epoch, wall);
  }
  void absorb(const ProducerState& older, Offset from, Offset to) { state_.absorb(older, from, to); }
  void expire(Instant wall, Duration age) { state_.expire(wall, age); }
  /// Records that all batches below `end` were passed to update() or have no producer id.
  void reach(Offset end) { end_ = end; }

  /// Writes a snapshot at end(), unless the newest snapshot is already there.
  void take_snapshot();
  /// Deletes the snapshot of the segment that begins at `base`.
  void delete_snapshot(Offset base);
  /// Forgets the transactions that ended below the new log start offset, and moves end() up to it.
  void log_start_moved(Offset log_start);
  /// Deletes the snapshots outside (log_start, log_end]. Unless end() is `log_end` already, it reloads the state from
  /// the newest remaining snapshot. Afterwards end() is the offset of that snapshot, or `log_start` if there is none.
  void truncate_and_reload(Offset log_start, Offset log_end);
  /// Clears the state in memory, as a restart of the process does. The snapshots stay.
  void restart();
  /// Deletes the snapshots that belong to no segment, after recovery. The newest of them stays unless it is below
  /// `last_base`. `is_base(offset)` says whether a segment begins at that offset.
  template <class IsBase>
  void remove_stray_snapshots(Offset last_base, IsBase&& is_base);

  friend bool operator==(const ProducerStateManager&, const ProducerStateManager&) = default;
  FIELDS(state_, end_, snapshot_end_, snapshots_)

 private:
  ProducerState state_;
  Offset end_{0};
  Offset snapshot_end_{0};  // the offset of the newest snapshot (lastSnapOffset)
  ProducerSnapshots snapshots_;
};

template <class IsBase>
void ProducerStateManager::remove_stray_snapshots(Offset last_base, IsBase&& is_base) {
  Offset newest;
  for (const auto& [offset, producers] : snapshots_)
    if (!is_base(offset)) newest = offset;
  if (newest < last_base) newest = Offset{};
  for (auto it = snapshots_.begin(); it != snapshots_.end();)
    it = it->first == newest || is_base(it->first) ? std::next(it) : snapshots_.erase(it);
}

}  // namespace kafkasim::core
