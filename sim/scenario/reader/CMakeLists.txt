# Reads a whole scenario file. It applies variants and --set, and returns one Scenario for each variant.
kafkasim_module(reader
  DEPENDS verbs
  SOURCES config_files.cpp differences.cpp goal_labels.cpp overrides.cpp reader.cpp saved_scenario.cpp
    short_keys.cpp steady_keys.cpp varied_values.cpp)
