kafkasim_module(coordinator WARM PCH base
  DEPENDS base
  SOURCES coordinator_log.cpp pending_write.cpp)
