# Applies changes to the tree or the text of a scenario.
kafkasim_module(edit
  DEPENDS reader
  SOURCES scenario_tree.cpp settings_edit.cpp standalone_scenario.cpp timeline_edit.cpp yaml_edit.cpp)
