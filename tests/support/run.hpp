// Runs a scenario file as the command line would, for tests.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim::testing {

/// Scenario files below scenarios/, relative, sorted.
std::vector<std::string> shipped_scenarios(const std::string& below = "");

/// The seed that tests/soak has put into KAFKASIM_SEED. It is 0 under tests/run, whose tests are always the same.
std::uint64_t soak_seed();
/// The random seeds of a test: 1 to `few` under tests/run, and `many` fresh ones under tests/soak.
std::vector<std::uint64_t> seeds(std::uint64_t few, std::uint64_t many);
/// One of the seeds 2 to 20, for scenarios whose expectations are stated for the first 20 seeds.
inline std::uint64_t further_seed() { return 2 + soak_seed() % 19; }
/// Selects about one name in `one_in`. So many successive runs of tests/soak select each name once.
bool in_sample(const std::string& name, std::uint64_t one_in);
/// For the rows of a slow test with the tag [table]. CTest sets KAFKASIM_QUICK, which selects a sample. Otherwise all
/// rows run.
bool runs_row(const std::string& name, std::uint64_t one_in);

/// One Scenario per variant of a shipped file. Any diagnostic fails the test.
std::vector<std::shared_ptr<const Scenario>> load(const std::string& file, std::uint64_t seed = 0);
/// The same of a text.
std::vector<std::shared_ptr<const Scenario>> load_text(const std::string& yaml, std::uint64_t seed = 0);

/// Runs it to the end; what did not hold, as text ("line: value"), empty when all is well.
std::string failures(const Scenario& scenario, Simulation& simulation);
std::string run_and_judge(std::shared_ptr<const Scenario> scenario);

}  // namespace kafkasim::sim::testing
