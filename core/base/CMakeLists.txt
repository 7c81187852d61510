# Basic types without Kafka logic: ids, time, error codes, invariants and containers.
kafkasim_module(base
  HOT dense_table.cpp error_code.cpp id_table.cpp stable_order.cpp
  SOURCES invariant.cpp rules.cpp)
