// Adds expectations to a scenario, such as one for each metric with each possible argument.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::testing {

/// Expectations that call each metric with each of its signatures, and at least once with each argument that the
/// scenario offers: "leader(orders-0) != none", "leader(orders-1) != none", and so on.
std::vector<std::string> all_metric_calls(const Scenario& scenario);

/// A copy of the scenario with more lines under `expect`. A line that does not compile fails the test.
std::shared_ptr<const Scenario> with_expectations(const Scenario& scenario, const std::vector<std::string>& lines);

/// A copy of the scenario with an `expect` entry after each timeline entry, and several more at their own times.
std::shared_ptr<const Scenario> with_timeline_expectations(const Scenario& scenario);

}  // namespace kafkasim::sim::testing
