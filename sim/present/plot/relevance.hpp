// Ranks the quantities by how much a result is about them. The rule reads only the findings, the lines of `show` and
// `expect`, and the differences between the runs.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/quantity.hpp"

namespace kafkasim::sim {

/// Returns the expressions of the run's `show` and `expect` lines.
std::vector<std::string> expressions_of(const RunData& run);

/// Returns the quantities of RunData::plots that have data.
std::vector<QuantityPlot> named_quantities(const std::vector<RunData>& runs);

/// Returns those, or else the quantities that have data, the most relevant first. It omits those that are far less
/// relevant than the first one.
std::vector<QuantityPlot> relevant_quantities(const std::vector<RunData>& runs);

}  // namespace kafkasim::sim
