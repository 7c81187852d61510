# Selects the problem that a user asks about, and compares two runs by it.
kafkasim_module(symptoms
  DEPENDS api
  SOURCES consumer_wait.cpp expectation_symptom.cpp measured_costs.cpp metric_problems.cpp symptom.cpp
    timeline_entries.cpp)
