# Makes the ranked list of problems from the figures and the findings of a run.
kafkasim_module(problems
  DEPENDS result
  SOURCES incident_sentences.cpp
    problem_kinds.cpp problem_ranks.cpp problems.cpp record_parts.cpp short_parts.cpp wait_episodes.cpp wait_states.cpp)
