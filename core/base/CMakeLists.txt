kafkasim_module(base HOT PCH base
  SOURCES error_code.cpp invariant.cpp stable_order.cpp)
