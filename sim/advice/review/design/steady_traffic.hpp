// Turns the traffic of a scenario into that of a review, which has no end and runs at its peak.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/scenario/change/change.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

struct SteadyTraffic {
  std::vector<ProducerSpec> producers{};   // those of the scenario, with their rates in the review
  std::vector<Change> changes{};           // the changes of the scenario that give this traffic
  std::vector<std::string> assumptions{};  // a sentence for the user about each change
  Node bursts{};                           // timeline entries that replay the short peaks from time 0; may be empty
};

/// `tree` is the scenario as its file has it.
SteadyTraffic steady_traffic(const Scenario& scenario, const Node& tree);

}  // namespace kafkasim::sim
