# Records the data from which the HTML report replays a run.
kafkasim_module(replay
  DEPENDS recorder
  HOT ack_tracker.cpp curve.cpp group_tracker.cpp open_transaction_tracker.cpp page_recorder.cpp record_picture.cpp
    sequence_diagrams.cpp traffic_tracker.cpp
  SOURCES control_tracker.cpp editable_settings.cpp heartbeat_tracker.cpp json_helpers.cpp
    log_tracker.cpp machine_states.cpp partition_steps.cpp queue_tracker.cpp
    group_owners.cpp frame_capture.cpp frame_recorder.cpp settings.cpp)
