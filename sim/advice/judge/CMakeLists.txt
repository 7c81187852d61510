# Runs a scenario under one fault, and judges its goals. The exercises and `review` share it.
kafkasim_module(judge
  DEPENDS why
  SOURCES failure_cause.cpp fault_run.cpp measured_text.cpp)
