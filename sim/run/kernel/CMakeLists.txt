# The discrete-event kernel: the event queue, random streams, distributions and the fingerprint.
kafkasim_module(kernel
  DEPENDS base
  USES PkgConfig::XXHASH
  HOT chooser.cpp distribution.cpp event_queue.cpp quantile_table.cpp random.cpp random_streams.cpp scheduler.cpp
  SOURCES default_tables.cpp)
