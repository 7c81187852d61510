# Explains one problem of a scenario, and searches for the changes that prevent it.
kafkasim_module(why
  DEPENDS reruns
  SOURCES answer.cpp answer_completion.cpp asked_client.cpp early_confirmation.cpp explained_problem.cpp headline.cpp
    keyless_order.cpp late_wait.cpp named_record.cpp other_problems.cpp record_events.cpp record_history.cpp
    remedy_search.cpp remedy_tests.cpp rerun_measure.cpp second_cause.cpp story_excerpt.cpp variant_results.cpp
    why.cpp)
