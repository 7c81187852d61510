# The table of the figures of a run, and the comparison of two runs by them.
kafkasim_module(figures
  DEPENDS text
  SOURCES dimension.cpp figure_comparison.cpp figure_table.cpp)
