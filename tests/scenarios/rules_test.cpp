// Runs the scenarios in tests/scenarios/rules. Each tests one rule of Kafka 4.3 and cites its place in Kafka's source.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace rules_test {

using namespace kafkasim::sim;

TEST_CASE("groups, transactions and logs keep Kafka's rules", "[table]") {
  std::vector<std::filesystem::path> files;
  const std::filesystem::path rules{KAFKASIM_SOURCE_DIR "/tests/scenarios/rules"};
  for (const auto& file : std::filesystem::recursive_directory_iterator{rules})
    if (file.is_regular_file()) files.push_back(file.path());
  std::ranges::sort(files);
  REQUIRE(files.size() > 30);
  std::erase_if(files, [](const auto& file) { return !testing::runs_row(file.filename().string(), 4); });
  for (const std::filesystem::path& file : files) DYNAMIC_SECTION(file.lexically_relative(rules).string()) {
      const Loaded loaded = load_scenario_file(file.string(), {});
      // The comment "# warning: SETTING" allows the warnings that start with that setting.
      std::ostringstream text;
      text << std::ifstream{file}.rdbuf();
      for (const Diagnostic& diagnostic : loaded.diagnostics) {
        const std::string setting = diagnostic.message.substr(0, diagnostic.message.find(' '));
        if (!text.str().contains("# warning: " + setting + "\n")) CHECK(diagnostic.message == "");
      }
      REQUIRE_FALSE(loaded.scenarios.empty());
      for (const Scenario& scenario : loaded.scenarios)
        CHECK(testing::run_and_judge(std::make_shared<const Scenario>(scenario)) == "");
    }
}

}  // namespace rules_test
