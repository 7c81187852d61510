kafkasim_unit_tests(sim
  quiz_answers_test.cpp real_clusters_test.cpp reality_test.cpp rules_test.cpp shipped_test.cpp
  stream_independence_test.cpp)
