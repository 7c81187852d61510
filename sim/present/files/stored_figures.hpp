// Reads the list of a run's figures from its result.json or its page.json. The file may come from any release.
#pragma once

#include <vector>

#include "sim/common/util/json_value.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// A document without `measurements` gives only the figures that its sections have.
std::vector<FigureValue> stored_figures(const JsonValue& document);

}  // namespace kafkasim::sim
