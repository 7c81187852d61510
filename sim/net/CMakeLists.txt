kafkasim_module(net HOT PCH effects
  DEPENDS kernel protocol
  SOURCES network.cpp topology.cpp)
