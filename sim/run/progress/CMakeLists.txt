# The progress of each group in its partitions: offsets, consumer lag and backlog. All outputs read it from here.
kafkasim_module(progress
  DEPENDS workload
  HOT lag_sum.cpp latency_window.cpp log_records.cpp progress.cpp start_up_meter.cpp waiting_records.cpp
  SOURCES group_view.cpp held_records.cpp omitted_load.cpp real_progress.cpp unreported_repetitions.cpp)
