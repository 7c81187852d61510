# Finds the instants in the state of the processes, so that a run can move them when it skips idle time.
kafkasim_module(instants
  DEPENDS world
  HOT state_instants.cpp)
