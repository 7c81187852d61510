// Says why an expectation has failed, without naming a fix.
#pragma once

#include <cstddef>
#include <string>

#include "sim/record/result/result.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The sentences with which the run's summary explains the problem that the expectation measures. The text is empty if
/// the run proves no cause. `expectation` is an index into Result::expectations.
std::string failure_cause(const Scenario& scenario, const Result& result, std::size_t expectation);

}  // namespace kafkasim::sim
