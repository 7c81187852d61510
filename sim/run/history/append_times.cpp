#include "sim/run/history/append_times.hpp"

namespace kafkasim::sim {

void AppendTimes::set_epoch(HostIndex leader, LeaderEpoch epoch) { epochs_[leader] = epoch; }

void AppendTimes::add(HostIndex leader, Offset first, Instant at) {
  const auto epoch = epochs_.find(leader);
  times_[epoch == epochs_.end() ? LeaderEpoch{0} : epoch->second].emplace_back(first, at);
}

void AppendTimes::drop_below(Offset end) {
  for (auto& [epoch, times] : times_) {
    const auto kept =
        std::partition_point(times.begin(), times.end(), [end](const auto& entry) { return entry.first < end; });
    if (kept - times.begin() >= times.end() - kept) times.erase(times.begin(), kept);
  }
}

}  // namespace kafkasim::sim
