// The rate of a producer, and its text in the syntax of a scenario.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Whether the rate is one number of records per second. A rate with steps is not, and neither is a rate that depends
/// on the cluster (`max` and `await`).
bool is_fixed_rate(const RateSpec& rate);

/// The mean time between two sends of a producer, plus the pause of an `on_off` rate. It is 0 unless the rate is fixed.
Duration send_interval(const ProducerSpec& producer);

/// The mean rate of a producer, with its pauses. It is 0 unless the rate is fixed.
double records_per_second(const ProducerSpec& producer);

/// The rate times `factor` in the syntax of a scenario, such as "poisson(200/s)". It is empty unless the rate is fixed.
std::string scenario_rate_text(const RateSpec& rate, std::int64_t factor);

/// In records per second. A scenario does not accept a rate of 0.
inline constexpr double kLowestStepRate = 0.001;

struct RateUnit {
  const char* suffix;  // such as "/min"
  double seconds;      // such as 60
};

/// The first unit that the user has written in the steps of a rate. It is "/s" if there is none, or if `steps` is null.
RateUnit unit_of_steps(const Node* steps);

/// For example, 0.2083 per second is "12.5/min". A rate below kLowestStepRate is raised to that rate.
std::string rate_in_unit(double per_second, RateUnit unit);

}  // namespace kafkasim::sim
