# Checks the clauses of the findings against the record of the run. It must not depend on the analysis that made them.
kafkasim_module(claims
  DEPENDS result
  SOURCES checker.cpp clause_rules.cpp predicates.cpp run_states.cpp)
