// Finds replicas that have other records than their leader at the same offsets, and will not truncate them.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct Divergence {
  BrokerId leader{}, follower{};
  IntervalSet offsets{};  // not empty
  // The first two batches that differ.
  LeaderEpoch leader_epoch{}, follower_epoch{};
  PayloadId leader_payload{}, follower_payload{};

  Offset first() const { return Offset{offsets.intervals().begin()->first}; }
  Offset end() const { return Offset{offsets.end_value()}; }
};

/// Compares the offsets in [from, to) that both logs have. A batch that a producer sent to two leaders counts as equal
/// if it has the same offsets in both logs.
std::optional<Divergence> compare_replicas(const View& view, TopicPartition tp, BrokerId leader, BrokerId follower,
                                           Offset from, Offset to);

/// The followers that differ from the running leader below its high watermark. Only members of the ISR count, and
/// followers that have stopped fetching in the current leader epoch. Other replicas may still truncate.
std::vector<Divergence> divergences(const View& view, TopicPartition tp);

/// The number of offsets at which at least one of these followers differs.
std::int64_t diverged_offsets(const std::vector<Divergence>& followers);

}  // namespace kafkasim::sim
