# Parses single values from text: numbers with units, distributions, rates, patterns and properties files.
kafkasim_module(literals PCH base
  DEPENDS model util
  SOURCES hints.cpp distribution_text.cpp iso_duration.cpp java_double.cpp model_text.cpp number_text.cpp properties.cpp
    samples.cpp text_file.cpp topic_pattern.cpp)
