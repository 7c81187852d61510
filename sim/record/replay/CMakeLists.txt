# Records the data from which the HTML report replays a run (page.json).
kafkasim_module(replay PCH world
  DEPENDS result
  SOURCES ack_tracker.cpp curve.cpp editable_settings.cpp group_tracker.cpp host_tracker.cpp json_helpers.cpp
    log_tracker.cpp open_transaction_tracker.cpp page_recorder.cpp queue_tracker.cpp result_sections.cpp
    sequence_diagrams.cpp settings.cpp
  SOURCES control_tracker.cpp)
