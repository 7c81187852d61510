# One partition on one broker, as leader or follower: appends, fetches, the ISR and the high watermark.
kafkasim_module(replication HOT PCH base
  DEPENDS log
  SOURCES parked_fetch.cpp partition.cpp partition_delete.cpp partition_fetch.cpp partition_follower.cpp
    partition_isr.cpp partition_produce.cpp partition_truncation.cpp)
