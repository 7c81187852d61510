# Writes every event to a trace file or to the log, and compares two traces.
kafkasim_module(trace
  DEPENDS timeline
  HOT note_json.cpp record_details.cpp trace_log.cpp
  SOURCES run_log.cpp trace_compare.cpp)
