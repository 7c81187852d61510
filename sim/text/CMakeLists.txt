kafkasim_module(text WARM PCH base
  DEPENDS scenario
  SOURCES number_text.cpp)
