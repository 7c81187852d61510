// Where the single runs of a result lie.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// Folders of runs, relative to the directory: "" when it holds one itself, else one for each variant, file and seed,
/// in the order in which they were run. Of a folder in which results were collected, the runs of all of them.
std::vector<std::string> run_folders(const std::filesystem::path& directory);

}  // namespace kafkasim::sim
