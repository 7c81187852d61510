# Tests fixes, faults and injection times by running the scenario again with one change.
kafkasim_module(reruns
  DEPENDS fixes
  HOT what_if_run.cpp
  SOURCES blame.cpp blame_report.cpp confirmation.cpp fault_targets.cpp fault_window.cpp first_verdict.cpp
    focused_reruns.cpp longer_run.cpp measured_period.cpp other_targets.cpp prefix_snapshot.cpp prevention.cpp
    remedy.cpp remedy_effect.cpp rerun_metric.cpp rerun_plan.cpp reruns.cpp target_shifts.cpp)
