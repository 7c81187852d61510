# The parts that the group and transaction coordinators share: shards, loading and writes to their internal topic.
kafkasim_module(coordinator
  DEPENDS log
  HOT coordinator_log.cpp pending_write.cpp)
