# Explains one problem of a scenario, and searches for the changes that prevent it.
kafkasim_module(why
  DEPENDS reruns
  SOURCES answer.cpp answer_completion.cpp early_confirmation.cpp explained_problem.cpp keyless_order.cpp
    late_wait.cpp named_record.cpp record_events.cpp record_history.cpp remedy_search.cpp remedy_tests.cpp
    rerun_measure.cpp story_excerpt.cpp variant_results.cpp why.cpp)
