// Every shipped scenario holds, and gives the same bytes however it is run.
#include <fstream>
#include <map>
#include <sstream>

#include "sim/api/run.hpp"
#include "sim/present/files/result_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/simulation_state.hpp"

namespace shipped_test {

using namespace kafkasim::sim;

namespace {

// tests/golden/fingerprints.csv has the columns file, variant, seed, fingerprint and the hash of result.json.
std::map<std::string, std::string> golden_fingerprints() {
  std::map<std::string, std::string> known;
  std::ifstream file{std::string{KAFKASIM_SOURCE_DIR} + "/tests/golden/fingerprints.csv"};
  for (std::string line; std::getline(file, line);)
    if (const std::size_t comma = line.rfind(',', line.rfind(',') - 1); comma != std::string::npos)
      known[line.substr(0, comma)] = line.substr(comma + 1);
  return known;
}

std::string key(const std::string& file, const Scenario& scenario) {
  return file + "," + scenario.variant + "," + std::to_string(scenario.seed);
}

// It covers every figure of the result, also the peaks and percentiles, but no explanation and no program version.
std::string document_hash(Result result) {
  result.warnings.clear();
  const std::string document = result_document({result});
  Fingerprint hash;
  hash.absorb(std::string_view{document}.substr(document.find("\"fingerprint\"")));
  return hash.hex().substr(0, 8);
}

}  // namespace

TEST_CASE("shipped scenarios hold and have the fingerprints on record", "[scenarios][determinism]") {
  const std::map<std::string, std::string> known = golden_fingerprints();
  std::string fresh;
  const char* const rewritten = std::getenv("KAFKASIM_REWRITE_FINGERPRINTS");
  for (const std::string& file : testing::shipped_scenarios()) {
    if (!testing::runs_row(file, file.starts_with("reality/") ? 16 : 6)) continue;
    for (const auto& scenario : testing::load(file)) {
      INFO(file << " " << scenario->variant);
      RunWatch watch;
      watch.story = false;
      const Result result = *run_scenario(scenario, watch);
      for (const ExpectationResult& check : result.expectations)
        CHECK((check.holds ? "" : check.text + ": " + check.value) == "");
      const std::string fingerprint = result.fingerprint + "," + document_hash(result);
      fresh += key(file, *scenario) + "," + fingerprint + "\n";
      const auto found = known.find(key(file, *scenario));
      CHECK((found == known.end() ? "none" : found->second) == fingerprint);
    }
  }
  // A changed model changes them: look at why, then copy the table from here.
  if (rewritten != nullptr) std::ofstream{rewritten} << fresh;
}

TEST_CASE("a run depends on nothing that ran before it in the process", "[determinism]") {
  const auto first = testing::load("durability/acks-and-a-leader-crash.yaml");
  const auto other = testing::load("groups/consumer-crash-and-eager-rebalance.yaml");
  Simulation alone{first.front()};
  alone.run();
  Simulation between{other.front()};
  between.run();
  Simulation again{first.front()};
  again.run();
  CHECK(alone.fingerprint().hex() == again.fingerprint().hex());
  CHECK(between.fingerprint().hex() != again.fingerprint().hex());
}

TEST_CASE("another seed is another run", "[determinism]") {
  const std::string file = "durability/power-loss-of-one-broker.yaml";
  Simulation one{testing::load(file, 1).front()};
  Simulation two{testing::load(file, 2).front()};
  one.run();
  two.run();
  CHECK(one.fingerprint().hex() != two.fingerprint().hex());
}

TEST_CASE("a simulation is a value: copied half way, both go on alike", "[determinism][value]") {
  Simulation original{testing::load("durability/acks-and-a-leader-crash.yaml").front()};
  while (original.now() < kafkasim::kStart + kafkasim::Duration{12'000'000'000}) original.step();
  Simulation copy = original;
  CHECK(copy == original);
  CHECK(state_hash(copy) == state_hash(original));
  CHECK(state_difference(copy, original) == "");
  copy.step();
  CHECK_FALSE(copy == original);
  CHECK(state_difference(copy, original) != "");
  original.step();
  CHECK(copy == original);
  original.run();
  copy.run();
  CHECK(copy.fingerprint().hex() == original.fingerprint().hex());
  CHECK(state_text(original).find("hosts") != std::string::npos);
}

}  // namespace shipped_test
