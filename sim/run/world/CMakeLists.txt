# The complete state of a run as plain data, its invariants, and read-only access to it.
kafkasim_module(world HOT PCH world
  DEPENDS history disk expression broker client controller queue
  SOURCES security.cpp
  SOURCES load.cpp offset_syncs.cpp
  SOURCES queue_state.cpp compacted_logs.cpp costs.cpp group_view.cpp host.cpp invariants.cpp slow_records.cpp
    traffic.cpp view.cpp world.cpp quorum_invariants.cpp)
