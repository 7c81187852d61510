kafkasim_unit_tests(sim
  consumers_test.cpp group_pauses_test.cpp groups_test.cpp library_rules_test.cpp order_test.cpp queueing_test.cpp
  replication_test.cpp throughput_test.cpp)
