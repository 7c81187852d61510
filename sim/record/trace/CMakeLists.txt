# Writes every event to a trace file or to the log, and compares two traces.
kafkasim_module(trace PCH world
  DEPENDS timeline
  SOURCES note_json.cpp run_log.cpp trace_compare.cpp trace_log.cpp)
