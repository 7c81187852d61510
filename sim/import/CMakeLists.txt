kafkasim_module(import PCH base
  DEPENDS scenario kernel
  SOURCES compose.cpp environment.cpp files.cpp foreign.cpp profiles.cpp resources.cpp spring.cpp spring_names.cpp
    topic_commands.cpp variables.cpp write.cpp)
