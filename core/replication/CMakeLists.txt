# One partition on one broker, as leader or follower: appends, fetches, the ISR and the high watermark.
kafkasim_module(replication
  DEPENDS log
  HOT parked_fetch.cpp partition.cpp partition_fetch.cpp partition_follower.cpp partition_isr.cpp partition_produce.cpp
  SOURCES partition_delete.cpp partition_truncation.cpp)
