# The network: topology, connections, bandwidth, packet loss and retransmission.
kafkasim_module(net
  DEPENDS kernel model
  HOT network.cpp topology.cpp)
