kafkasim_unit_tests(scenarios
  SOURCES answers_test.cpp real_clusters_test.cpp reality_test.cpp rules_test.cpp shipped_test.cpp strangers_test.cpp)
