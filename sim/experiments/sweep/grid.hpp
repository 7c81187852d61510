// Reads and checks the scenario of every cell before the first run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/experiments/sweep/definition.hpp"
#include "sim/experiments/sweep/sweep_request.hpp"

namespace kafkasim::sim {

struct SweepGrid {
  SweepDefinition definition;
  std::vector<SweepInput> inputs;
  std::vector<ScenarioPtr> scenarios;  // one for each cell; null for an invalid cell
};

/// A scenario file that is valid, at least with the axis values of one cell.
struct SweepSource {
  std::string text;
  std::vector<ScenarioPtr> variants;
  bool needs_axes = false;  // it is invalid without axis values, so `variants` are those of the first valid cell
};

/// Reads the file of each request. Errors and warnings go to standard error. The result is empty after an error.
std::vector<SweepSource> load_sweep_sources(const std::vector<SweepRequest>& requests, const Terminal& terminal);

/// Whether the text of a valid scenario has the key `sweep`.
bool has_sweep_key(const std::string& text);

/// `text` and `variants` are those of a SweepSource, without the variants that the request leaves out. Errors and
/// warnings go to standard error. The result is nullopt after an error.
std::optional<SweepGrid> load_grid(const SweepRequest& request, const std::string& text,
                                   const std::vector<ScenarioPtr>& variants, const Terminal& terminal);

}  // namespace kafkasim::sim
