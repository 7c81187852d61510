// Every measured name, asked of everything that a scenario offers.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::testing {

/// One line for each row of the names' table and each of its signatures, at least one for each argument that the
/// scenario has for it: "leader(orders-0)", "leader(orders-1)", ...
std::vector<std::string> every_question(const Scenario& scenario);

/// The same scenario with more lines under `expect`. Lines that cannot be asked fail the test.
std::shared_ptr<const Scenario> with_expectations(const Scenario& scenario, const std::vector<std::string>& lines);

/// The same scenario with an `expect` behind every entry of its timeline, and some at instants of their own.
std::shared_ptr<const Scenario> with_timeline_expectations(const Scenario& scenario);

}  // namespace kafkasim::sim::testing
