kafkasim_unit_tests(sim
  archive.cpp results_test.cpp scenarios_test.cpp sweeps_test.cpp)
