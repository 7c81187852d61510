# The table of scenario keys, the values of Kafka's settings as text, and the JSON Schema of both.
kafkasim_module(schema
  DEPENDS literals broker
  SOURCES kafka_bindings.cpp kafka_settings.cpp key_search.cpp librdkafka_settings.cpp option_rows_clients.cpp
    option_rows_cluster.cpp option_rows_mirror.cpp option_rows_monitoring.cpp option_rows_outside.cpp
    option_rows_queues.cpp option_rows_timeline.cpp option_rows_unmodelled.cpp option_table.cpp releases.cpp
    scale_rules.cpp schema.cpp setting_path.cpp share_settings.cpp target_forms.cpp unmodelled_settings.cpp)
