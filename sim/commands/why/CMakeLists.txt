# The command `why`: it explains one finding, and reports which fixes prevent it.
kafkasim_module(why
  DEPENDS runner whatif terminal
  SOURCES answer.cpp answer_json.cpp answer_text.cpp early_confirmation.cpp keyless_order.cpp late_wait.cpp
    page_causes.cpp page_remedies.cpp record_events.cpp record_history.cpp remedy_search.cpp)
