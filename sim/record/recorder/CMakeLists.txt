# Observers that record the facts, the lag, the time series and the trails while a simulation runs.
kafkasim_module(recorder
  DEPENDS control timeline
  HOT activity.cpp fact_recorder.cpp fault_series.cpp impairment_hosts.cpp impairment_tracker.cpp lag_meter.cpp
    record_decisions.cpp record_failures.cpp record_groups.cpp record_partitions.cpp record_positions.cpp
    record_producers.cpp record_timeline.cpp record_transactions.cpp waits/wait_cluster.cpp
    series/series_recorder.cpp series/series_table.cpp flow/coarse_histogram.cpp flow/flow_recorder.cpp
    waits/wait_consumers.cpp waits/wait_coordinators.cpp waits/wait_groups.cpp waits/wait_producers.cpp
    waits/wait_reader.cpp waits/wait_requests.cpp waits/wait_restores.cpp waits/wait_sampler.cpp
    pictures/order_excerpt.cpp pictures/order_recorder.cpp
  SOURCES flow/flow_estimates.cpp
    flow/flow_marks.cpp flow/flow_outcomes.cpp flow/flow_rows.cpp flow/real_flows.cpp flow/real_groups.cpp
    pictures/owner_recorder.cpp pictures/pause_chart.cpp
    fault_rows.cpp impairment_links.cpp initial_notes.cpp labels.cpp partition_availability.cpp
    record_cleanup.cpp record_end_state.cpp record_real_latency.cpp series/series_columns.cpp
    trail/trail_recorder.cpp waits/wait_disks.cpp waits/wait_reconciliation.cpp waits/wait_share_groups.cpp)
