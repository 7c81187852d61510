// When a partition's leader appended each batch. The log itself has only the timestamps from the writers' clocks.
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// The times are kept per leader epoch, because a deposed leader may still append while the new leader does.
class AppendTimes {
 public:
  /// Records that the broker on this host has become the leader in `epoch`.
  void set_epoch(HostIndex leader, LeaderEpoch epoch);
  /// The epoch in which that broker last became the leader.
  LeaderEpoch epoch_of(HostIndex leader) const;
  /// Records that the leader has appended a batch with the base offset `first`. Offsets must rise within an epoch.
  void add(HostIndex leader, Offset first, Instant at);
  /// Lets it forget the batches below `end`.
  void drop_below(Offset end);
  /// When the batch was appended; kNever if no leader appended it during the run.
  Instant of(const Batch& batch) const {
    const auto epoch = times_.find(batch.leader_epoch);
    if (epoch == times_.end()) return kNever;
    const auto at = std::ranges::lower_bound(epoch->second, batch.base_offset, {}, &std::pair<Offset, Instant>::first);
    return at == epoch->second.end() || at->first != batch.base_offset ? kNever : at->second;
  }

  friend bool operator==(const AppendTimes&, const AppendTimes&) = default;
  FIELDS(epochs_, times_)

 private:
  IdMap<HostIndex, LeaderEpoch> epochs_;                                  // leaders at time 0 have epoch 0
  std::map<LeaderEpoch, std::vector<std::pair<Offset, Instant>>> times_;  // by first offset, ascending
};

}  // namespace kafkasim::sim
