# The changes that may prevent a problem, with their conditions and their risks.
kafkasim_module(fixes
  DEPENDS symptoms
  SOURCES config_change.cpp conflicting_keys.cpp design_values.cpp effective_settings.cpp fix_table.cpp
    known_risks.cpp non_default_settings.cpp)
