# Prepares the data and the layout of the plots, and calls gnuplot with the scripts of plots/.
kafkasim_module(plot
  DEPENDS files
  SOURCES availability.cpp axis.cpp columns.cpp distributions.cpp glyphs.cpp gnuplot.cpp integrity_warnings.cpp
    key_metrics.cpp lanes.cpp layout.cpp marks.cpp overview.cpp plots.cpp quantity.cpp rate_quantities.cpp
    record_quantities.cpp recovery_breakdown.cpp relevance.cpp run_data.cpp value_rows.cpp
    direct_labels.cpp ordering.cpp ownership.cpp slide.cpp slide_lines.cpp values_slide.cpp)
