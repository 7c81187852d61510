kafkasim_module(scenario PCH base
  DEPENDS group
  USES yaml-cpp::yaml-cpp nlohmann_json::nlohmann_json
  SOURCES config_changes.cpp config_rules.cpp
    check_limits.cpp check_timeline.cpp config_files.cpp config_reader.cpp diagnostics.cpp distribution_text.cpp
    doubtful_entries.cpp exceptions.cpp faulty_names.cpp iso_duration.cpp java_double.cpp json_value.cpp
    kafka_bindings.cpp kafka_settings.cpp limits.cpp topic_pattern.cpp
    kept_scenario.cpp model_text.cpp names.cpp number_text.cpp option_rows_clients.cpp option_rows_cluster.cpp
    option_rows_queues.cpp option_rows_timeline.cpp option_rows_unmodelled.cpp option_table.cpp
    overrides.cpp private_values.cpp properties.cpp read_actions.cpp read_ask.cpp read_calls.cpp read_cluster.cpp
    read_consumers.cpp read_expect.cpp read_failures.cpp read_machine_faults.cpp read_network_faults.cpp
    read_operator.cpp read_pipelines.cpp read_producers.cpp read_queue_clients.cpp read_queues.cpp read_show.cpp
    read_targets.cpp read_timeline.cpp read_topics.cpp read_when.cpp reader.cpp samples.cpp scenario.cpp schema.cpp section.cpp
    section_values.cpp setting_kinds.cpp target_forms.cpp text_file.cpp traits.cpp tree.cpp utf8.cpp verbs.cpp yaml_slips.cpp
  ALONE yaml.cpp)
