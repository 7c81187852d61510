# Disks: the page cache, flushes and request queues.
kafkasim_module(disk HOT PCH base
  DEPENDS kernel
  SOURCES disk.cpp page_cache.cpp)
