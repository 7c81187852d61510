// The predicates that each clause of a reason must satisfy.
#pragma once

#include <string_view>
#include <vector>

#include "sim/analysis/claims/predicates.hpp"

namespace kafkasim::sim {

struct ClauseCondition {
  const Predicate* predicate = nullptr;
  std::string_view operand;
};

/// The conditions of the clause with this id. Null if it has none: such a clause must not be printed.
const std::vector<ClauseCondition>* conditions_of(std::string_view id);

}  // namespace kafkasim::sim
