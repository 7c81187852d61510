// Experiments recorded on real brokers (scenarios/reality) come out as they did there, whatever the seed.
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace reality_test {

using namespace kafkasim::sim;

// Seed 1 runs with the shipped scenarios, seeds 1 to 20 in tests/reality/compare.py.
TEST_CASE("recorded experiments hold for other seeds", "[reality]") {
  for (const std::string& file : testing::shipped_scenarios("reality")) {
    if (!testing::in_sample(file, 24)) continue;
    for (const auto& scenario : testing::load(file, testing::further_seed())) {
      INFO(file << ", seed " << scenario->seed);
      CHECK(testing::run_and_judge(scenario) == "");
    }
  }
}

}  // namespace reality_test
