# The command `explore`: it crashes a machine at each event of one round of work.
kafkasim_module(explore
  DEPENDS runner reader terminal
  SOURCES crash_points.cpp crash_scenario.cpp exploration.cpp exploration_json.cpp exploration_text.cpp harms.cpp
    work_round.cpp)
