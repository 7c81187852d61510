# Builds the cluster at time 0 and runs the event loop until the run has settled.
kafkasim_module(simulation
  DEPENDS monitoring instants
  HOT history_gc.cpp idle_skip.cpp reader_needs.cpp recovery_meter.cpp simulation.cpp watchdog.cpp
  SOURCES build_catalogue.cpp build_storage.cpp build_world.cpp focus.cpp focus_limits.cpp gc_roots.cpp
    load_estimate.cpp pipeline_gc.cpp producer_traits.cpp recovery_wait.cpp settled.cpp warm_start.cpp)
