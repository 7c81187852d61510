# Records the Prometheus metrics of a run, and formats them as an OpenMetrics file.
kafkasim_module(openmetrics
  DEPENDS monitoring
  HOT metrics_recorder.cpp)
