# Ranked search over the answers, the definitions and the lessons, for the command line and the playground.
kafkasim_module(search
  DEPENDS util
  HOT word_index.cpp words.cpp
  SOURCES answer_search.cpp answer_terms.cpp lesson_search.cpp question_text.cpp text_search.cpp)
