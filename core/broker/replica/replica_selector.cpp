#include "core/broker/replica/replica_selector.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>

namespace kafkasim::core {

BrokerId closest_replica(const Partition& leader, const std::string& rack, Offset fetch_offset, const View& view) {
  const auto in_rack = [&](BrokerId id) {
    const BrokerRegistration* broker = view.metadata.broker(id);
    return broker != nullptr && !broker->fenced && broker->rack == rack;
  };
  if (rack.empty() || !leader.is_leader() || in_rack(leader.self())) return {};
  using Rank = std::tuple<Offset, std::chrono::milliseconds, BrokerId>;  // log end offset, last caught-up time, id
  Rank best{};
  BrokerId chosen;
  for (const auto& [id, follower] : leader.followers()) {
    const bool in_sync = std::ranges::contains(leader.isr(), id);
    if (!in_sync || !in_rack(id) || follower.log_end < fetch_offset || follower.log_start > fetch_offset) continue;
    const Rank rank{follower.log_end,
                    std::chrono::duration_cast<std::chrono::milliseconds>(follower.last_caught_up.time_since_epoch()),
                    id};
    if (chosen.known() && rank < best) continue;
    best = rank;
    chosen = id;
  }
  return chosen;
}

}  // namespace kafkasim::core
