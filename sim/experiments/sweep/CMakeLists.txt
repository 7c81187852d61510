# The commands `sweep` and `merge`: they run a scenario for many settings and random seeds, and summarize the runs.
kafkasim_module(sweep
  DEPENDS api terminal
  SOURCES axis.cpp boundary_report.cpp boundary_search.cpp definition.cpp grid.cpp run_record.cpp run_store.cpp
    shard.cpp start_up_metrics.cpp statistics.cpp sweep_directory.cpp sweep_inputs.cpp sweep_request.cpp sweep_rows.cpp
    sweep_runs.cpp sweep_summary.cpp sweep_text.cpp text_table.cpp unit_number.cpp)
