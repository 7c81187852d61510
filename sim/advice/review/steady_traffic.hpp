// Turns the traffic of a scenario into that of a review, which has no end and runs at its peak.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

struct SteadyTraffic {
  std::vector<ProducerSpec> producers{};   // those of the scenario, with their rates in the review
  std::vector<Change> changes{};           // they give this traffic
  std::vector<std::string> assumptions{};  // what they change, as sentences
  Node bursts{};                           // timeline entries that replay the short peaks from time 0; may be empty
};

/// `tree` is the scenario as its file has it.
SteadyTraffic steady_traffic(const Scenario& scenario, const Node& tree);

/// The mean time between two sends of a producer without steps. It is 0 if its rate depends on the cluster.
Duration send_interval(const ProducerSpec& producer);

/// A rate without steps times `factor`, as a scenario writes it. It is empty if the rate depends on the cluster.
std::string rate_text(const RateSpec& rate, std::int64_t factor);

}  // namespace kafkasim::sim
