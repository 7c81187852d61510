# Prepares the data and the layout of the plots, and calls gnuplot with the scripts of plots/.
kafkasim_module(plot PCH base
  DEPENDS files
  SOURCES availability.cpp axis.cpp columns.cpp distributions.cpp glyphs.cpp gnuplot.cpp integrity_warnings.cpp
    layout.cpp marks.cpp plots.cpp recovery_breakdown.cpp run_data.cpp)
