kafkasim_unit_tests(released
  SOURCES archive.cpp results_test.cpp scenarios_test.cpp
  SOURCES sweeps_test.cpp)
