# Records the Prometheus metrics of a run, and formats them as an OpenMetrics file.
kafkasim_module(openmetrics PCH world
  DEPENDS monitoring
  SOURCES metrics_recorder.cpp)
