# Tests fixes, faults and injection times by running the scenario again with one change.
kafkasim_module(reruns
  DEPENDS fixes
  HOT what_if_run.cpp
  SOURCES blame.cpp fault_targets.cpp fault_window.cpp focused_reruns.cpp prefix_snapshot.cpp remedy.cpp
    rerun_metric.cpp reruns.cpp)
