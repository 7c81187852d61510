// The keys of preloaded records. record_keys.cpp also adds the keys to the batches of compacted topics, which are the
// only batches that carry them.
#pragma once

#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

/// The keys of the records that a topic has at time 0, by the record's number in its partition. The model has no keys
/// if the topic has no preload.
KeyModel preloaded_keys(const Scenario& scenario, const TopicSpec& topic);

}  // namespace kafkasim::sim
