// Decides whether a change only replaces the symptom with another problem. A cost outweighs the symptom if it is at
// least as serious. The severities are, from the most serious: loss, reordering, duplication and delay.
#pragma once

#include <optional>
#include <vector>

#include "sim/advice/symptoms/cost_list.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {

/// The kind and the amount of the first cost that outweighs the symptom. `costs` comes from list_costs() for the
/// original run `before` and the rerun `after`.
std::optional<SymptomAmount> first_serious_cost(const std::vector<ChangeCost>& costs, const Result& before,
                                                const Result& after, const Symptom& symptom);

}  // namespace kafkasim::sim
