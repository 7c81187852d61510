// The predicates that clause_rules.cpp uses.
#pragma once

#include <span>
#include <string_view>

#include "sim/analysis/claims/run_states.hpp"

namespace kafkasim::sim {

/// One predicate, applied to a clause that names one host or partition in each argument.
struct PredicateInput {
  const RunStates& run;
  const Finding& finding;
  const FindingStep& step;
  const Message& clause;
  std::string_view operand;  // from the rule; most are names of the clause's arguments
  Instant at;                // for a state, the time; for an event, the latest time at which it can have occurred
};

struct Predicate {
  std::string_view name;
  bool is_state;
  bool (*holds)(const PredicateInput&);
};

/// Defined in cause_predicates.cpp: the predicates of Finding::causes.
std::span<const Predicate> cause_predicates();

/// Null if there is none with this name.
const Predicate* find_predicate(std::string_view name);

}  // namespace kafkasim::sim
