kafkasim_unit_tests(core
  replica_set.cpp replication_scripts.cpp script.cpp)
