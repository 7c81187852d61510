# Finds the points of one round of work at which a crash harms records. `explore` and `review` share it.
kafkasim_module(crash_points
  DEPENDS api
  SOURCES covered_record.cpp crash_points.cpp harmful_steps.cpp harms.cpp work_round.cpp)
