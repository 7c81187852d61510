# Basic types without Kafka logic: ids, time, error codes, invariants and containers.
kafkasim_module(base HOT PCH base
  SOURCES error_code.cpp invariant.cpp rules.cpp stable_order.cpp)
