# Parses YAML into a tree that keeps source positions, and collects the errors and warnings.
kafkasim_module(yaml
  DEPENDS schema
  USES yaml-cpp::yaml-cpp
  SOURCES diagnostics.cpp invalid_definitions.cpp private_values.cpp tree.cpp yaml.cpp yaml_hints.cpp)
