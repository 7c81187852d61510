kafkasim_module(host HOT PCH world
  DEPENDS check disk net scenario
  SOURCES costs.cpp effects.cpp host.cpp life_cycle.cpp make_program.cpp runtime_client.cpp runtime_server.cpp
    settings.cpp sockets.cpp storage.cpp)
