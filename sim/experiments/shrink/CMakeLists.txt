# The command `shrink`: it reduces a failing scenario to a small one that fails the same way.
kafkasim_module(shrink
  DEPENDS symptoms terminal
  SOURCES failure.cpp pinning.cpp reductions.cpp shrinker.cpp shrunk_file.cpp)
