# Converts the files of other tools to a scenario: Compose, Strimzi, Spring Boot and properties files.
kafkasim_module(import PCH base
  DEPENDS reader
  SOURCES compose.cpp environment.cpp file_formats.cpp imported_config.cpp imported_release.cpp scenario_writer.cpp
    spring.cpp spring_names.cpp spring_profiles.cpp strimzi.cpp topic_commands.cpp variables.cpp)
