// The alerts of a design in a scale model. A bound on a number of records is divided by the factor.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The name of an alert that a model with this factor can get wrong, or an empty text.
std::string alert_that_limits(const Scenario& scenario, std::int64_t factor);

/// No alert may limit the factor.
void scale_alerts(Scenario& scenario, std::int64_t factor);

}  // namespace kafkasim::sim
