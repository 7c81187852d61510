# Basic types without Kafka logic: ids, time, error codes, invariants and containers.
kafkasim_module(base
  HOT error_code.cpp stable_order.cpp
  SOURCES invariant.cpp rules.cpp)
