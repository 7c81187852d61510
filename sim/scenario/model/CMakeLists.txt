# The scenario as checked, typed data. Every later stage reads these types.
kafkasim_module(model
  DEPENDS group queue
  SOURCES call_outcomes.cpp limits.cpp registry_spec.cpp scenario.cpp)
