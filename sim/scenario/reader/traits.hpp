// What the variants of a scenario, and its clients, do differently, in the words of the file: for people who read the
// verdict without it.
#pragma once

#include <vector>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// `trees`: of each scenario, with its variant and --set laid over. `variants`: their fields in the file; null: none.
void find_traits(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                 const std::vector<const Field*>& variants);

}  // namespace kafkasim::sim
