// Scenario files of the released version are read as they were, and what they expect still holds.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/run/kernel/random.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/released/archive.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/typed.hpp"

namespace kafkasim::sim::released {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> files_in(const std::string& folder) {
  std::vector<std::string> files;
  for (const auto& entry : fs::recursive_directory_iterator(archive() / folder))
    if (entry.path().extension() == ".yaml") files.push_back(fs::relative(entry.path(), archive()).string());
  std::sort(files.begin(), files.end());
  return files;
}

// tests/released/turned.txt: lines that a corrected result turned, by file, each with the fact behind it.
struct Turned {
  std::string file, line, fact;
};

std::vector<Turned> turned_lines() {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/released/turned.txt"};
  std::vector<Turned> all;
  for (std::string row; std::getline(file, row);) {
    if (row.empty() || row[0] == '#') continue;
    const std::size_t first = row.find(" | "), second = row.find(" | ", first + 3);
    REQUIRE(second != std::string::npos);
    all.push_back({row.substr(0, first), row.substr(first + 3, second - first - 3), row.substr(second + 3)});
  }
  return all;
}

// Lines that fail though nobody listed them; seed 0: the file's own.
std::string broken_lines(const std::string& file, std::uint64_t seed) {
  static const std::vector<Turned> kTurned = turned_lines();
  LoadOptions options;
  if (seed != 0) options.seed = seed;
  std::string broken;
  for (Scenario& loaded : load_scenario_file((archive() / file).string(), options).scenarios) {
    const auto scenario = std::make_shared<const Scenario>(std::move(loaded));
    Simulation simulation{scenario};
    simulation.run();
    const View view = simulation.view();
    for (const Outcome& outcome : evaluate_expectations(view, judge(view)))
      if (!outcome.holds && std::none_of(kTurned.begin(), kTurned.end(), [&](const Turned& row) {
            return row.file == file && row.line == outcome.text;
          }))
        broken += file + " [" + scenario->variant + "] seed " + std::to_string(scenario->seed) + ": " + outcome.text +
                  ": " + outcome.value + "\n";
  }
  return broken;
}

}  // namespace

TEST_CASE("released: every scenario file is read without a word", "[released]") {
  std::vector<std::string> arguments{"check"};
  for (const std::string& file : files_in("scenarios")) arguments.push_back((archive() / file).string());
  for (const std::string& file : files_in("881f1ef/scenarios")) arguments.push_back((archive() / file).string());
  CHECK(arguments.size() > 400);
  arguments.emplace_back(KAFKASIM_SOURCE_DIR "/tests/released/measures.yaml");
  // These two have a partition without the controller, which gets a warning.
  for (const std::string file : {"everything.yaml", "verbs.yaml"})
    CHECK(testing::type({"check", KAFKASIM_SOURCE_DIR "/tests/released/" + file}).code == exit_code::holds);
  const testing::Typed checked = testing::type(arguments);
  CHECK(checked.code == exit_code::holds);
  CHECK(checked.err == "");
}

TEST_CASE("released: every measured name answers in each of its forms", "[released]") {
  const testing::Typed ran = testing::type({"run", KAFKASIM_SOURCE_DIR "/tests/released/measures.yaml", "--quiet"});
  CHECK(ran.code == exit_code::holds);
  CHECK_THAT(ran.out, Catch::StartsWith("ok"));
}

// Those that are shipped today as they were have a test of their own; of them a sample is drawn, with drawn seeds.
TEST_CASE("released: what the scenarios expect holds", "[released]") {
  std::string broken;
  for (const std::string& file : files_in("scenarios")) {
    if (!testing::in_sample(file, 8)) continue;
    if (text_of(archive() / file) != text_of(fs::path{KAFKASIM_SOURCE_DIR} / file)) broken += broken_lines(file, 0);
    Stream draw = stream(1, "released/" + file);
    if (draw.below(8) == 0) broken += broken_lines(file, 1 + draw.below(20));
  }
  CHECK(broken == "");
}

// A long run checks all files. Other runs check a sample that changes with the commit.
TEST_CASE("released: the expectations in the scenarios of 881f1ef hold", "[released]") {
  std::string broken;
  for (const std::string& file : files_in("881f1ef/scenarios"))
    if (testing::in_sample(file, 32)) broken += broken_lines(file, 0);
  CHECK(broken == "");
}

// Takes minutes; by name: kafkasim_tests "released: all of them, many seeds".
TEST_CASE("released: all of them, many seeds", "[.][released-all]") {
  std::string broken;
  for (const std::string& file : files_in("scenarios"))
    for (std::uint64_t seed = 1; seed <= 20; ++seed) broken += broken_lines(file, seed);
  CHECK(broken == "");
}

TEST_CASE("released: a line that was turned is one of the scenarios', and says why", "[released]") {
  for (const Turned& row : turned_lines()) {
    INFO(row.file << ": " << row.line);
    CHECK(text_of(archive() / row.file).find(row.line) != std::string::npos);
    CHECK(row.fact.size() > 20);
  }
}

}  // namespace kafkasim::sim::released
