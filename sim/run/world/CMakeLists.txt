# The complete state of a run as plain data, its invariants, and read-only access to it.
kafkasim_module(world
  DEPENDS history disk expression broker client controller queue
  HOT compacted_logs.cpp costs.cpp host.cpp invariants.cpp keys/key_rotation.cpp lag_cache.cpp load.cpp queue_state.cpp
    slow_records.cpp traffic.cpp view.cpp
  SOURCES offset_syncs.cpp quorum_invariants.cpp security.cpp world.cpp)
