// The files that the released commits shipped and wrote, unpacked while the tests run.
#pragma once

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace kafkasim::sim::released {

/// Holds result/ of commit 742b939, and COMMIT/result/ of each later release. Each is the output of that commit for
/// tests/released/result.yaml. From 8e1e34bc on, there is also a progress.json, except for 75ce8e64. From 75ce8e64 on,
/// focused/ (--focus) and partial/ (--timeout) are results of a scenario that lasts 120 s. From 085b4a05 on, sweep/ has
/// two sweeps with their shards. 6fe4a219/ also has the shipped scenarios, and a design with its JSON in review/.
const std::filesystem::path& archive();

inline std::string text_of(const std::filesystem::path& path) {
  std::ifstream file{path, std::ios::binary};
  return {std::istreambuf_iterator<char>{file}, {}};
}

}  // namespace kafkasim::sim::released
