# Loads scenario files, runs one scenario with its observers, and analyses it. The command line and the playground
# share this module.
kafkasim_module(runner PCH world
  DEPENDS reader story files openmetrics replay trace terminal
  SOURCES load.cpp recorded_run.cpp)
