# The scenario as checked, typed data. Every later stage reads these types.
kafkasim_module(model PCH base
  DEPENDS group queue
  SOURCES registry_spec.cpp
  SOURCES call_outcomes.cpp limits.cpp scenario.cpp)
