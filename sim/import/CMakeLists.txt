# Converts the files of other tools to a scenario: Compose, Kubernetes, applications, properties, code and pasted text.
kafkasim_module(import
  DEPENDS group reader text
  SOURCES assumed_topics.cpp cluster_plan.cpp cluster_selection.cpp file_formats.cpp foreign_files.cpp
    imported_config.cpp
    imported_nodes.cpp imported_release.cpp imported_users.cpp missing_parts.cpp properties_files.cpp
    scenario_repair.cpp scenario_size.cpp scenario_writer.cpp applications/applications.cpp applications/clients.cpp
    applications/properties.cpp applications/quarkus.cpp applications/spring_bindings.cpp
    applications/spring_config.cpp applications/spring_kafka.cpp applications/spring_listeners.cpp
    applications/spring_names.cpp
    applications/spring_profiles.cpp compose/compose.cpp compose/container.cpp compose/image_family.cpp
    compose/images.cpp compose/interpolation.cpp compose/project.cpp compose/shell.cpp compose/shell_syntax.cpp
    compose/shell_words.cpp compose/tools.cpp kubernetes/bitnami_chart.cpp kubernetes/confluent.cpp
    kubernetes/helm_values.cpp kubernetes/manifests.cpp kubernetes/resources.cpp kubernetes/strimzi.cpp
    kubernetes/strimzi_users.cpp kubernetes/workloads.cpp pasted/cursor.cpp pasted/message.cpp
    pasted/group_members.cpp pasted/group_tables.cpp pasted/lines.cpp pasted/pasted_clients.cpp pasted/pasted_import.cpp
    pasted/pasted_text.cpp pasted/scanner.cpp pasted/statement.cpp pasted/topic_lines.cpp pasted/assignments.cpp
    pasted/subscriptions.cpp kubernetes/helm_commands.cpp guesses.cpp code/code_files.cpp code/config_maps.cpp code/tokens.cpp)
