// What single changes did to the harms that a page explains.
#pragma once

#include <memory>
#include <string>

#include "sim/commands/whatif/trials.hpp"

namespace kafkasim::sim {

struct Scenario;

/// For PageRun::cures; every change is run. `scenario`: the one that the plan names.
std::string page_cures(const std::shared_ptr<const Scenario>& scenario, const TrialPlan& plan);

}  // namespace kafkasim::sim
