// Record keys that brokers need. Only the batches of compacted topics carry their keys.
#pragma once

#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

/// The keys of the records that a topic has at time 0, by the record's number in its partition.
KeyModel preloaded_keys(const Scenario& scenario, const TopicSpec& topic);

}  // namespace kafkasim::sim
