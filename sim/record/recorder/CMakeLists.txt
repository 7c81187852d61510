# Observers that record the facts, consumer lag and time series while a simulation runs.
kafkasim_module(recorder WARM PCH world
  DEPENDS control timeline
  SOURCES activity.cpp fact_recorder.cpp impairment_hosts.cpp impairment_links.cpp impairment_tracker.cpp labels.cpp
    lag_meter.cpp partition_availability.cpp record_cleanup.cpp record_decisions.cpp record_end_state.cpp
    record_failures.cpp record_groups.cpp record_partitions.cpp record_positions.cpp record_producers.cpp
    record_timeline.cpp record_transactions.cpp series.cpp wait_cluster.cpp wait_consumers.cpp wait_coordinators.cpp
    wait_disks.cpp wait_groups.cpp wait_producers.cpp wait_reader.cpp wait_requests.cpp wait_sampler.cpp
  SOURCES wait_restores.cpp
  SOURCES count_series.cpp fault_series.cpp wait_reconciliation.cpp
  SOURCES wait_share_groups.cpp)
