// Runs the small scenarios in known_values/. Their expectations have metric values that were derived without the
// simulator.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::known_values_test {
namespace {

std::vector<std::filesystem::path> files() {
  std::vector<std::filesystem::path> found;
  for (const auto& entry :
       std::filesystem::directory_iterator{KAFKASIM_SOURCE_DIR "/tests/sim/run/metrics/known_values"})
    found.push_back(entry.path());
  std::ranges::sort(found);
  return found;
}

std::string text_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream{path}.rdbuf();
  return text.str();
}

}  // namespace

TEST_CASE("metrics have their known values, whatever the seed", "[measure][truths][soak]") {
  REQUIRE(files().size() > 20);
  for (const auto& path : files())
    for (const std::uint64_t seed : testing::seeds(1, 2)) {
      INFO(path.filename().string() << ", seed " << seed);
      for (const auto& scenario : testing::load_text(text_of(path), seed))
        CHECK(testing::run_and_judge(scenario) == "");
    }
}

}  // namespace kafkasim::sim::known_values_test
