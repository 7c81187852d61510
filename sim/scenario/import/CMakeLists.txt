# Converts the files of other tools to a scenario: Compose, Kubernetes, Spring Boot and properties files.
kafkasim_module(import PCH base
  DEPENDS reader
  SOURCES compose.cpp environment.cpp files.cpp foreign.cpp profiles.cpp resources.cpp spring.cpp spring_names.cpp
    topic_commands.cpp variables.cpp write.cpp)
