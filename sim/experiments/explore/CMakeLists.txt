# The command `explore`: it crashes a machine at each event of one round of work.
kafkasim_module(explore
  DEPENDS crash_points terminal
  SOURCES crash_scenario.cpp exploration.cpp exploration_json.cpp exploration_text.cpp)
