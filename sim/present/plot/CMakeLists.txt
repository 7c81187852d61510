# Prepares the data and the layout of the plots, and calls gnuplot with the scripts of plots/.
kafkasim_module(plot PCH base
  DEPENDS files
  SOURCES availability.cpp axis.cpp columns.cpp damage.cpp distributions.cpp glyphs.cpp gnuplot.cpp marks.cpp
    pictures.cpp run_data.cpp sheet.cpp ways_back.cpp)
