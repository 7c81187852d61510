# The scenario as checked, typed data. Every later stage reads these types.
kafkasim_module(model PCH base
  DEPENDS group queue
  SOURCES error_names.cpp limits.cpp scenario.cpp)
