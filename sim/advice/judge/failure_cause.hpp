// Says why an expectation has failed, without naming a fix.
#pragma once

#include <cstddef>
#include <string>

#include "sim/record/result/result.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The cause that the summary gives for the measured problem. It is empty if the run proves none.
std::string failure_cause(const Scenario& scenario, const Result& result, std::size_t expectation);

}  // namespace kafkasim::sim
