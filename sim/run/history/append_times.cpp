#include "sim/run/history/append_times.hpp"

namespace kafkasim::sim {

void AppendTimes::leads(HostIndex who, LeaderEpoch epoch) { epochs_[who] = epoch; }

void AppendTimes::add(HostIndex leader, Offset first, Instant at) {
  const auto epoch = epochs_.find(leader);
  times_[epoch == epochs_.end() ? LeaderEpoch{0} : epoch->second].emplace_back(first, at);
}

}  // namespace kafkasim::sim
