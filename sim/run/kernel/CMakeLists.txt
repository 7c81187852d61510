# The discrete-event kernel: the event queue, random streams, distributions and the fingerprint.
kafkasim_module(kernel HOT PCH base
  DEPENDS base
  USES PkgConfig::XXHASH
  SOURCES chooser.cpp default_tables.cpp distribution.cpp event_queue.cpp random_streams.cpp random.cpp scheduler.cpp
  ALONE quantile_table.cpp)
# Boost.Multiprecision is slow to compile, and it runs only before the first event.
set_source_files_properties(quantile_table.cpp PROPERTIES COMPILE_OPTIONS "${KAFKASIM_WARM_OPTIONS}")
