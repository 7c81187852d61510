kafkasim_module(record WARM PCH world
  DEPENDS fault text
  SOURCES awaited.cpp chronicle.cpp chronicle_clients.cpp chronicle_groups.cpp chronicle_transactions.cpp lag_meter.cpp
    serving.cpp)
