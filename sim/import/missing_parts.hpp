// Completes the imported topics and clients, so that the scenario runs at once.
#pragma once

#include "sim/import/cluster_plan.hpp"

namespace kafkasim::sim {

/// Removes the topics that Kafka would reject. Adds the topics that clients use, and an example of each missing part.
void complete_topics_and_clients(ImportedConfig& imported, const ClusterPlan& plan);

}  // namespace kafkasim::sim
