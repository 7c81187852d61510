# ZooKeeper mode: the ZooKeeper ensemble, a broker's session with it, and the controller that a broker runs.
kafkasim_module(zookeeper
  DEPENDS network controller
  SOURCES command_queues.cpp controller.cpp controller_events.cpp elections.cpp ensemble.cpp session.cpp znodes.cpp)
