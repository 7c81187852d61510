// Times without an acknowledgement, as of now: what lies in a producer's buffer waits too, though its batch is not
// fixed.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

/// Of one partition, over all its producers.
GapMeter outages_of(const View& view, TopicPartition tp);
/// Of one producer's records for one partition.
GapMeter outages_of(const View& view, HostIndex producer, TopicPartition tp);

/// The longest time without an acknowledgement between two instants, over these producers' records (for one partition);
/// read again from their batches.
Duration outage_within(const View& view, const std::vector<HostIndex>& producers, std::optional<TopicPartition> tp,
                       Instant from, Instant to);

}  // namespace kafkasim::sim
