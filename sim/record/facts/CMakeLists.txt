# The facts of a run as plain data: decisions, impairments and waits.
kafkasim_module(facts
  DEPENDS net
  HOT waits.cpp)
