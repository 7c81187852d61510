// Whole screens of output, stored in tests/sim/cli/snapshots. KAFKASIM_REWRITE=1 stores the actual output.
#pragma once

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

#include "tests/support/catch.hpp"

namespace kafkasim::sim::testing {

inline void check_snapshot(const std::string& name, const std::string& actual) {
  const std::string path = KAFKASIM_SOURCE_DIR "/tests/sim/cli/snapshots/" + name + ".txt";
  if (const char* rewrite = std::getenv("KAFKASIM_REWRITE"); rewrite != nullptr && std::string_view{rewrite} == "1")
    std::ofstream{path, std::ios::binary} << actual;
  std::ostringstream stored;
  stored << std::ifstream{path, std::ios::binary}.rdbuf();
  INFO(path << " (KAFKASIM_REWRITE=1 rewrites it)");
  CHECK(actual == stored.str());
}

}  // namespace kafkasim::sim::testing
