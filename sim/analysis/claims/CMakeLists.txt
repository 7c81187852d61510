# Checks the clauses of the findings against the record of the run. It must not depend on the analysis that made them.
kafkasim_module(claims
  DEPENDS result
  SOURCES cause_predicates.cpp checker.cpp clause_rules.cpp predicates.cpp run_states.cpp)
