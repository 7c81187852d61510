kafkasim_module(explore PCH world
  DEPENDS report
  SOURCES exploration.cpp exploration_json.cpp exploration_text.cpp struck_scenario.cpp work_path.cpp work_round.cpp)
