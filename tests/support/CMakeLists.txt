kafkasim_unit_tests(run
  added_expectations.cpp run.cpp scripted_client.cpp simulation_state.cpp)
target_sources(kafkasim_tests PRIVATE main.cpp)
