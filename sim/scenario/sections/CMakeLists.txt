# Reads the sections of a scenario file, except the timeline: cluster, topics, clients and expectations.
kafkasim_module(sections PCH base
  DEPENDS yaml
  SOURCES operations/read_partition_table.cpp operations/read_registry.cpp
  SOURCES check_limits.cpp config_changes.cpp config_reader.cpp config_rules.cpp group_protocol.cpp names.cpp
    read_ask.cpp operations/read_compression.cpp
    read_cluster.cpp read_consumers.cpp read_expect.cpp read_failures.cpp read_pipelines.cpp
    operations/read_principal.cpp read_producers.cpp
    read_queue_clients.cpp read_queues.cpp read_show.cpp read_targets.cpp read_topics.cpp read_zookeeper.cpp section.cpp
    section_values.cpp
  SOURCES operations/read_state_stores.cpp
  SOURCES partition_warnings.cpp
  SOURCES operations/read_monitoring.cpp
  SOURCES read_release.cpp
  SOURCES read_share_groups.cpp
  SOURCES client_library.cpp)
