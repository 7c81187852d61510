kafkasim_executable(kafkasim_half_way)
kafkasim_sources(kafkasim_half_way PCH world SOURCES half_way.cpp)
