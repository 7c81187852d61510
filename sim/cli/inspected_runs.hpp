// The input of `why`, `state` and `shrink`: one scenario file, or a directory with a saved run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

struct InspectedRuns {
  RunOptions options;
  std::vector<ScenarioPtr> variants;  // all with the same seed
  std::string text;                   // of the scenario file
};

/// Returns nothing after it has reported errors in the scenario. Throws OutputError if the input is not one scenario.
std::optional<InspectedRuns> load_inspected(const WhyOptions& arguments, const Terminal& terminal,
                                            bool repeats_stops = false);

}  // namespace kafkasim::sim
