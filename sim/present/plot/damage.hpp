// Files of a result that are not as the program wrote them: a picture of half a file must not pass for the whole.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kafkasim::sim {

/// Of those that the pictures of a run are drawn from: each with what is wrong. Of a result without a list nothing is
/// known.
std::vector<std::string> damages(const std::filesystem::path& run);

}  // namespace kafkasim::sim
