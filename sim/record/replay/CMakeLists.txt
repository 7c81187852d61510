# Records the data from which the HTML report replays a run (page.json).
kafkasim_module(replay
  DEPENDS result
  HOT ack_tracker.cpp curve.cpp page_recorder.cpp sequence_diagrams.cpp
  SOURCES control_tracker.cpp editable_settings.cpp group_tracker.cpp host_tracker.cpp json_helpers.cpp log_tracker.cpp
    open_transaction_tracker.cpp queue_tracker.cpp result_sections.cpp settings.cpp)
