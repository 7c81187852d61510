// Write outages: periods in which records waited and none was acknowledged. Unlike the meters in the history, these
// functions also count the records that are still in a producer's buffer.
#pragma once

#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

/// The outages of one partition, over all its producers.
GapMeter outages_of(const View& view, TopicPartition tp);
/// The outages of one producer in one partition.
GapMeter outages_of(const View& view, HostIndex producer, TopicPartition tp);

/// The longest outage between `from` and `to` for the records of these producers, in `tp` if it is given. Without `tp`,
/// `producers` must have one element. It reads all batches of the producers.
Duration outage_within(const View& view, const std::vector<HostIndex>& producers, std::optional<TopicPartition> tp,
                       Instant from, Instant to);

}  // namespace kafkasim::sim
