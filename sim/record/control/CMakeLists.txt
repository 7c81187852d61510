# Reads and records the state of the control plane: the controllers of a KRaft quorum, or ZooKeeper and its controller.
kafkasim_module(control
  DEPENDS facts host
  HOT control_plane.cpp control_recorder.cpp)
