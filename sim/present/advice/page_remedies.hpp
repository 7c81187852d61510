// The remedies for the symptoms that an HTML report explains.
#pragma once

#include <memory>
#include <string>

#include "sim/advice/reruns/rerun_plan.hpp"

namespace kafkasim::sim {

struct Scenario;

/// Tests every candidate change, and returns the JSON for PageRun::what_if. `plan` must name `scenario`.
std::string page_remedies(const std::shared_ptr<const Scenario>& scenario, const WhatIfPlan& plan);

}  // namespace kafkasim::sim
