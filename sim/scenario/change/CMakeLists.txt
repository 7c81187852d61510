# A change of one key of a scenario as a typed value, and the changes that a command applies to a file.
kafkasim_module(change
  DEPENDS yaml text
  SOURCES change.cpp key_path.cpp key_values.cpp overrides.cpp shell_text.cpp)
