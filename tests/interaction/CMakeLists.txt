kafkasim_unit_tests(interaction
  SOURCES replica_set.cpp replication_scripts.cpp script.cpp)
