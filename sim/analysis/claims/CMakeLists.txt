# Checks the clauses of the findings against the record of the run. It must not depend on the analysis that made them.
kafkasim_module(claims
  DEPENDS result
  SOURCES checker.cpp clause_arguments.cpp clause_rules.cpp predicates.cpp run_states.cpp
    cause_detail_predicates.cpp cause_predicates.cpp group_predicates.cpp log_predicates.cpp mirror_predicates.cpp
    producer_predicates.cpp real_client_predicates.cpp service_predicates.cpp wait_predicates.cpp)
