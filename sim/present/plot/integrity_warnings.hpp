// Detects modified and missing result files, so that a plot of incomplete data comes with a warning.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// Returns a warning for each input file of the run's plots that is modified or missing. Returns none if the result has
/// no FileList.
std::vector<std::string> integrity_warnings(const std::filesystem::path& run);

}  // namespace kafkasim::sim
