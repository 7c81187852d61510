// The parts of the reader for entries that add and remove brokers and topics.
#pragma once

#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

/// Adds the brokers of the `add_broker` entries to the cluster, and marks deleted topics as automatic. Call it after
/// the topics are read, because those can use only the initial brokers. `timeline` may be null.
void declare_operations(Context& context, const Node* timeline, ClusterSpec& cluster);

/// Fills Scenario::automatic_topics, and checks the entries against the cluster and the clients.
void complete_operations(Context& context, Scenario& scenario);

}  // namespace kafkasim::sim
