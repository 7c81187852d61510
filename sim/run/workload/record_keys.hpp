// Keys that brokers learn of: those of records in compacted topics.
#pragma once

#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

/// Of the records that lie in a topic at time 0, by their number in the partition.
KeyModel preloaded_keys(const Scenario& scenario, const TopicSpec& topic);

}  // namespace kafkasim::sim
