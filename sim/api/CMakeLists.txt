# Loads scenario files, and runs one scenario with its observers and its analysis. The command line, the playground
# and the tests share this module.
kafkasim_module(api
  DEPENDS edit rewrites claims problems story stored recording
  SOURCES load.cpp run.cpp)
