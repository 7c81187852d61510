# Parses YAML into a tree that keeps source positions, and collects the errors and warnings.
kafkasim_module(yaml
  DEPENDS schema
  USES yaml-cpp::yaml-cpp
  HOT tree.cpp
  SOURCES diagnostics.cpp invalid_definitions.cpp private_values.cpp yaml.cpp yaml_hints.cpp)
