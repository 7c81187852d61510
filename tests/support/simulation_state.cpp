#include "tests/support/simulation_state.hpp"

#include "tests/support/boxed_state.hpp"
#include "tests/support/state_hash.hpp"
#include "tests/support/state_print.hpp"

namespace kafkasim::sim {

std::string state_hash(const Simulation& simulation) { return hash_state(simulation.world()).hex(); }

std::string state_text(const Simulation& simulation) { return print_state(simulation.world()); }

std::string state_difference(const Simulation& a, const Simulation& b) {
  const std::optional<Difference> found = first_difference(a.world(), b.world());
  return found ? found->path + ": " + found->left + " / " + found->right : "";
}

}  // namespace kafkasim::sim
