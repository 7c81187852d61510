# Reads a whole scenario file. It applies variants and --set, and returns one Scenario for each variant.
kafkasim_module(reader
  DEPENDS verbs change
  SOURCES config_files.cpp differences.cpp goal_labels.cpp load_factor.cpp member_count.cpp reader.cpp
    saved_scenario.cpp shadowed_keys.cpp short_keys.cpp steady_keys.cpp tree_changes.cpp varied_checks.cpp
    varied_values.cpp)
