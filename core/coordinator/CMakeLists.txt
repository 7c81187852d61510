# The parts that the group and transaction coordinators share: shards, loading and writes to their internal topic.
kafkasim_module(coordinator WARM PCH base
  DEPENDS log
  SOURCES coordinator_log.cpp pending_write.cpp)
