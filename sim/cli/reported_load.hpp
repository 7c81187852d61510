// Loads the scenario files of a command, and prints their errors and warnings.
#pragma once

#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// Returns the variants of each file, or none if `failed` is set.
std::vector<std::vector<ScenarioPtr>> load_and_report(const std::vector<std::string>& files, const LoadOptions& options,
                                                      const Terminal& terminal, bool& failed,
                                                      std::vector<std::string>* texts = nullptr);

}  // namespace kafkasim::sim
