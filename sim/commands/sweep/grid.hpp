// Reads and checks the scenario of every cell before the first run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/commands/runner/load.hpp"
#include "sim/commands/sweep/definition.hpp"
#include "sim/commands/sweep/sweep_request.hpp"

namespace kafkasim::sim {

struct SweepGrid {
  SweepDefinition definition;
  std::vector<SweepInput> inputs;
  std::vector<ScenarioPtr> scenarios;  // one for each cell; null for an invalid cell
};

/// Whether the text of a valid scenario has the key `sweep`.
bool has_sweep_key(const std::string& text);

/// `text` and `variants` are from load_files(), without the variants that the request leaves out. Errors and warnings
/// go to standard error. The result is nullopt after an error.
std::optional<SweepGrid> load_grid(const SweepRequest& request, const std::string& text,
                                   const std::vector<ScenarioPtr>& variants, const Terminal& terminal);

}  // namespace kafkasim::sim
