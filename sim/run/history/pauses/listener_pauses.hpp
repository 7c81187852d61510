// Records the pauses of partitions whose owner is in a rebalance listener. The listener runs inside poll(), so the
// member receives no records of any partition, under each rebalance protocol.
#pragma once

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// The pause of a partition in GroupHistory::in_listener_since, up to `now`.
Rebalance::Pause listener_pause(const GroupHistory& group, TopicPartition tp, Instant now);

/// Records that the member has left its listener, if it was in one.
void end_listener_pauses(GroupHistory& group, HostIndex member, Instant now);

}  // namespace kafkasim::sim
