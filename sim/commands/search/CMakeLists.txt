# Ranked search over the lessons, for the command line and the playground.
kafkasim_module(search
  SOURCES lesson_search.cpp words.cpp)
