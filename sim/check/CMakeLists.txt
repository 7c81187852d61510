kafkasim_module(check HOT PCH world
  DEPENDS broker client controller queue
  SOURCES append_times.cpp commit_trail.cpp compacted_logs.cpp dated_count.cpp histogram.cpp history.cpp
    history_groups.cpp history_partitions.cpp history_producers.cpp interval_set.cpp invariants.cpp latency_split.cpp
    outages.cpp pause_parts.cpp pauses.cpp read_log.cpp takeovers.cpp view.cpp)
