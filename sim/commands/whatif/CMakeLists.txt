# Tests fixes and injection times by running the scenario again with one change.
kafkasim_module(whatif PCH world
  DEPENDS story reader
  SOURCES changes.cpp complaint.cpp danger.cpp entries.cpp expectation_subject.cpp fix_table.cpp own_settings.cpp
    settings_in_force.cpp shared_beginning.cpp trials.cpp tried_run.cpp)
