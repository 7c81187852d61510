# The scenario as checked, typed data. Every later stage reads these types.
kafkasim_module(model PCH base
  DEPENDS group queue
  SOURCES call_outcomes.cpp limits.cpp scenario.cpp)
