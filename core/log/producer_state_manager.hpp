// What a log remembers of its producers, and what of that is on the disk (ProducerStateManager; R4.6, R4.7).
#pragma once

#include <boost/container/flat_map.hpp>
#include <cstdint>
#include <iterator>
#include <optional>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_value.hpp"
#include "core/log/producer_state.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// Producer-snapshot files, by the offset that each goes up to. A file keeps the newest batch of a producer only.
using ProducerSnapshots = boost::container::flat_map<Offset, SharedValue<ProducerEntries>>;

/// A log tells it of its batches, in order, and how far it has come (`end`). What is left after a cut or a start is
/// read from the files and the batches behind them: log_producers.cpp.
class ProducerStateManager {
 public:
  ProducerStateManager() = default;
  /// Of an empty log that begins at `start`.
  explicit ProducerStateManager(Offset start) : end_{start}, snapshot_end_{start} {}

  const ProducerState& state() const { return state_; }
  Offset end() const { return end_; }
  const ProducerSnapshots& snapshots() const { return snapshots_; }

  std::optional<CompletedTransaction> update(const Batch& batch) { return state_.update(batch); }
  void on_high_watermark(Offset high_watermark) { state_.on_high_watermark(high_watermark); }
  std::uint64_t begin_verification(const Batch& batch, bool bumps_epoch, Instant wall) {
    return state_.begin_verification(batch, bumps_epoch, wall);
  }
  void absorb(const ProducerState& older, Offset from, Offset to) { state_.absorb(older, from, to); }
  void expire(Instant wall, Duration age) { state_.expire(wall, age); }
  /// The batches below `end` were told, or hold nobody's.
  void reach(Offset end) { end_ = end; }

  /// Writes a file at end(), unless the newest one goes as far.
  void take_snapshot();
  /// The segment that begins at `base` is deleted, its file with it.
  void delete_snapshot(Offset base);
  void log_start_moved(Offset log_start);
  /// The log is cut to [log_start, log_end): what the newest file that fits says; end() tells how far that goes.
  void truncate_and_reload(Offset log_start, Offset log_end);
  /// The process starts: the files are left.
  void restart();
  /// The same, once recovery is over: of the files that belong to no segment only the newest stays, and only behind
  /// `last_base`. `is_base(offset)`: a segment begins there.
  template <class IsBase>
  void remove_stray_snapshots(Offset last_base, IsBase&& is_base);

  friend bool operator==(const ProducerStateManager&, const ProducerStateManager&) = default;
  FIELDS(state_, end_, snapshot_end_, snapshots_)

 private:
  ProducerState state_;
  Offset end_{0};
  Offset snapshot_end_{0};
  ProducerSnapshots snapshots_;
};

template <class IsBase>
void ProducerStateManager::remove_stray_snapshots(Offset last_base, IsBase&& is_base) {
  Offset newest;
  for (const auto& [at, producers] : snapshots_)
    if (!is_base(at)) newest = at;
  if (newest < last_base) newest = Offset{};
  for (auto one = snapshots_.begin(); one != snapshots_.end();)
    one = one->first == newest || is_base(one->first) ? std::next(one) : snapshots_.erase(one);
}

}  // namespace kafkasim::core
