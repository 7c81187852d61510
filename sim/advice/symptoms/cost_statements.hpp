// Chooses the costs of a change that an answer prints, and words them.
#pragma once

#include <vector>

#include "sim/advice/symptoms/cost_list.hpp"

namespace kafkasim::sim {

/// States the most serious cost of each client. The whole run counts as one more client. After three statements, a last
/// one gives the number of the remaining clients. `costs` comes from list_costs() for the original run `before` and the
/// rerun `after`.
std::vector<Message> cost_statements(std::vector<ChangeCost> costs, const Result& before, const Result& after);

}  // namespace kafkasim::sim
