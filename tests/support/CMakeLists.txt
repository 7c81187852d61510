kafkasim_unit_tests(run
  added_expectations.cpp run.cpp scripted_client.cpp simulation_state.cpp)
kafkasim_unit_tests(sim json_patterns.cpp)
target_sources(kafkasim_tests PRIVATE main.cpp)
