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
  std::vector<Change> changes{};           // the changes of the scenario that give this traffic
  std::vector<std::string> assumptions{};  // a sentence for the user about each change
  Node bursts{};                           // timeline entries that replay the short peaks from time 0; may be empty
};

/// `tree` is the scenario as its file has it.
SteadyTraffic steady_traffic(const Scenario& scenario, const Node& tree);

/// Whether the rate is one number of records per second. A rate with steps is not, and neither is a rate that depends
/// on the cluster (`max` and `await`).
bool is_fixed_rate(const RateSpec& rate);

/// The mean time between two sends of a producer, plus the pause of an `on_off` rate. It is 0 unless the rate is fixed.
Duration send_interval(const ProducerSpec& producer);

/// The rate times `factor` in the syntax of a scenario, such as "poisson(200/s)". It is empty unless the rate is fixed.
std::string scenario_rate_text(const RateSpec& rate, std::int64_t factor);

}  // namespace kafkasim::sim
