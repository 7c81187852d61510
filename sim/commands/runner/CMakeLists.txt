# Runs one scenario with its observers, and then analyses it.
kafkasim_module(runner PCH world
  DEPENDS story files replay trace
  SOURCES recorded_run.cpp)
