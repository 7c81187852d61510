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

/// A clause without conditions must not be printed.
std::vector<ClauseCondition> conditions_of(const Message& clause);

}  // namespace kafkasim::sim
