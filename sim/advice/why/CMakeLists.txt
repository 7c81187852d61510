# Explains one problem of a scenario, and searches for the changes that prevent it.
kafkasim_module(why
  DEPENDS reruns
  SOURCES answer.cpp early_confirmation.cpp keyless_order.cpp late_wait.cpp named_record.cpp record_events.cpp
    record_history.cpp remedy_search.cpp remedy_tests.cpp variant_results.cpp why.cpp)
