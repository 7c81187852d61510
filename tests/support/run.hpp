// Runs a scenario file as the command line would, for tests.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim::testing {

/// Scenario files below scenarios/, relative, sorted.
std::vector<std::string> shipped_scenarios(const std::string& below = "");

/// True under `tests/run --long`.
bool long_run();
/// The number of seeds that a test repeats with: `all` under `tests/run --long`, and else `few`.
inline std::uint64_t seed_count(std::uint64_t few, std::uint64_t all) { return long_run() ? all : few; }
/// Selects about one name in `one_in`, and other names for each commit. `tests/run --long` selects all names.
bool in_sample(const std::string& name, std::uint64_t one_in);

/// One Scenario per variant of a shipped file. Any diagnostic fails the test.
std::vector<std::shared_ptr<const Scenario>> load(const std::string& file, std::uint64_t seed = 0);
/// The same of a text.
std::vector<std::shared_ptr<const Scenario>> load_text(const std::string& yaml, std::uint64_t seed = 0);

/// Runs it to the end; what did not hold, as text ("line: value"), empty when all is well.
std::string failures(const Scenario& scenario, Simulation& simulation);
std::string run_and_judge(std::shared_ptr<const Scenario> scenario);

}  // namespace kafkasim::sim::testing
