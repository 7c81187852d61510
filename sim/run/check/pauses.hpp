// How long partitions of a group went unread because nobody served them.
#pragma once

#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

class View;

/// Partitions that waited for this rebalance: without an owner, or with one that had fallen silent while it still
/// counted as a member.
std::vector<Rebalance::Pause> pauses_of(const GroupHistory& group, const Rebalance& rebalance, Instant now);

/// All times in which no living member served a partition, whoever owned it on paper and whatever ended them; those of
/// a partition lie apart.
std::vector<Rebalance::Pause> pauses_of(const View& view, const GroupHistory& group);

}  // namespace kafkasim::sim
