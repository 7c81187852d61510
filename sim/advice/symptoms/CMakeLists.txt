# Selects the problem that a user asks about, and compares two runs by it.
kafkasim_module(symptoms
  DEPENDS api
  SOURCES admin_checks.cpp consumer_wait.cpp cost_list.cpp cost_statements.cpp expectation_symptom.cpp
    finding_choice.cpp measured_costs.cpp metric_problems.cpp run_totals.cpp serious_cost.cpp subject.cpp symptom.cpp
    symptom_choice.cpp timeline_entries.cpp)
