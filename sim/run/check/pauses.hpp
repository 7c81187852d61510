// Pauses of a consumer group: periods in which no member consumed a partition.
#pragma once

#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

class View;

/// The pauses that waited for this rebalance. The partition had no owner, its owner had stopped consuming while it was
/// still a member, or its owner was in a listener. `rebalance` must be an element of `group.rebalances`, not a copy. An
/// open pause ends at `now`.
std::vector<Rebalance::Pause> pauses_of(const GroupHistory& group, const Rebalance& rebalance, Instant now);

/// All periods in which no live member consumed a partition, regardless of the assignment and of what ended the period.
/// The pauses of one partition do not overlap. The metrics, the summary, the plots and the report use this list.
std::vector<Rebalance::Pause> pauses_of(const View& view, const GroupHistory& group);

}  // namespace kafkasim::sim
