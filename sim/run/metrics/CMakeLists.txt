# The tables of metrics: what a scenario can measure, and how each value is computed.
kafkasim_module(metrics WARM PCH world
  DEPENDS check
  SOURCES dimension.cpp names.cpp names_clients.cpp names_cluster.cpp names_groups.cpp names_members.cpp names_pauses.cpp
    names_queues.cpp names_records.cpp names_transactions.cpp names_work.cpp statistic.cpp)
