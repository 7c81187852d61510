# The facts of a run as plain data: decisions, impairments and waits.
kafkasim_module(facts PCH effects
  DEPENDS net
  SOURCES waits.cpp)
