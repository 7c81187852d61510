# Prepares the data and the layout of the plots, and calls gnuplot with the scripts of plots/.
kafkasim_module(plot PCH base
  DEPENDS files
  SOURCES availability.cpp axis.cpp columns.cpp glyphs.cpp gnuplot.cpp integrity_warnings.cpp layout.cpp marks.cpp
    run_data.cpp distributions.cpp plots.cpp recovery_breakdown.cpp
  SOURCES lanes.cpp quantity.cpp rate_quantities.cpp record_quantities.cpp
  SOURCES key_metrics.cpp overview.cpp relevance.cpp value_rows.cpp)
