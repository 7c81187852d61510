kafkasim_executable(kafkasim_tables)
kafkasim_sources(kafkasim_tables PCH world SOURCES tables.cpp)
