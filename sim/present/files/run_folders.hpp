// Finds the folders of the individual runs in a result directory.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// Returns paths relative to `directory`, in the order of the runs: one for each variant, file and seed, or "" if the
/// directory itself holds a single run. For a directory that contains several results, returns the runs of all of them.
std::vector<std::string> run_folders(const std::filesystem::path& directory);

}  // namespace kafkasim::sim
