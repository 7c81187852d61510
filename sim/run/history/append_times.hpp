// When a partition's leader got each batch: a log itself knows only what its writers' clocks said.
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// Told apart by epoch: a leader that has missed its end appends beside its successor.
class AppendTimes {
 public:
  void leads(HostIndex who, LeaderEpoch epoch);
  void add(HostIndex leader, Offset first, Instant at);
  /// kNever: no leader of the run appended it.
  Instant of(const Batch& batch) const {
    const auto epoch = times_.find(batch.leader_epoch);
    if (epoch == times_.end()) return kNever;
    const auto at = std::lower_bound(epoch->second.begin(), epoch->second.end(), batch.base_offset,
                                     [](const auto& one, Offset offset) { return one.first < offset; });
    return at == epoch->second.end() || at->first != batch.base_offset ? kNever : at->second;
  }

  friend bool operator==(const AppendTimes&, const AppendTimes&) = default;
  FIELDS(epochs_, times_)

 private:
  std::map<HostIndex, LeaderEpoch> epochs_;                               // leaders at time 0 have epoch 0
  std::map<LeaderEpoch, std::vector<std::pair<Offset, Instant>>> times_;  // by first offset, ascending
};

}  // namespace kafkasim::sim
