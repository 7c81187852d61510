# The command `explore`: it crashes a machine at each event of one round of work. `review` uses its crash points too.
kafkasim_module(explore
  DEPENDS runner reader terminal
  SOURCES covered_record.cpp crash_points.cpp crash_scenario.cpp exploration.cpp exploration_json.cpp
    exploration_text.cpp harmful_steps.cpp harms.cpp work_round.cpp)
