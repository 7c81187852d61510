#include "sim/run/history/append_times.hpp"

#include <algorithm>

namespace kafkasim::sim {

void AppendTimes::set_epoch(HostIndex leader, LeaderEpoch epoch) { epochs_[leader] = epoch; }

LeaderEpoch AppendTimes::epoch_of(HostIndex leader) const {
  const auto epoch = epochs_.find(leader);
  return epoch == epochs_.end() ? LeaderEpoch{0} : epoch->second;
}

void AppendTimes::add(HostIndex leader, Offset first, Instant at) { times_[epoch_of(leader)].emplace_back(first, at); }

void AppendTimes::drop_below(Offset end) {
  for (auto& [epoch, times] : times_) {
    const auto kept = std::ranges::partition_point(times, [end](const auto& entry) { return entry.first < end; });
    if (kept - times.begin() >= times.end() - kept) times.erase(times.begin(), kept);
  }
}

}  // namespace kafkasim::sim
