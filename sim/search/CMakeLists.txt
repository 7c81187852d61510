kafkasim_module(search PCH base
  SOURCES lesson_search.cpp words.cpp)
