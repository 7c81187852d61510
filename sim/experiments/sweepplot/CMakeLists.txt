# The pictures of a sweep directory: curves, latency over throughput, heat maps and paired differences.
kafkasim_module(sweepplot
  DEPENDS plot sweep
  SOURCES estimates.cpp scales.cpp sweep_charts.cpp sweep_overview.cpp sweep_pictures.cpp)
