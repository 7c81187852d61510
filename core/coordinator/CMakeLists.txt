kafkasim_module(coordinator WARM PCH base
  DEPENDS log
  SOURCES coordinator_log.cpp pending_write.cpp)
