# Ranked search over the answers, the definitions and the lessons, for the command line and the playground.
kafkasim_module(search
  HOT word_index.cpp words.cpp
  SOURCES answer_search.cpp lesson_search.cpp text_search.cpp)
