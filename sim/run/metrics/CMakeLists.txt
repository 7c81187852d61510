# The tables of metrics: what a scenario can measure, and how each value is computed.
kafkasim_module(metrics
  DEPENDS check figures
  HOT metric_table.cpp metrics_clients.cpp metrics_cluster.cpp metrics_members.cpp metrics_mirror.cpp
    metrics_transactions.cpp
  SOURCES metric_arguments.cpp metrics_alerts.cpp metrics_compression.cpp metrics_figures.cpp
    metrics_groups.cpp metrics_load.cpp metrics_outside.cpp metrics_pauses.cpp metrics_processing.cpp
    metrics_queues.cpp metrics_quotas.cpp metrics_records.cpp metrics_schemas.cpp metrics_shares.cpp
    metrics_state_stores.cpp outcome_fingerprint.cpp statistic.cpp)
