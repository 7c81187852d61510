# Disks: the page cache, flushes and request queues.
kafkasim_module(disk
  DEPENDS kernel
  HOT disk.cpp page_cache.cpp)
