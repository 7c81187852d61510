# The network: topology, connections, bandwidth, packet loss and retransmission.
kafkasim_module(net HOT PCH effects
  DEPENDS kernel model
  SOURCES network.cpp topology.cpp)
