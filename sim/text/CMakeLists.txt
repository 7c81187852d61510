kafkasim_module(text WARM PCH base
  DEPENDS scenario
  SOURCES csv.cpp number_text.cpp)
