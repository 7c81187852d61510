kafkasim_module(replication HOT PCH base
  DEPENDS log
  SOURCES parked_fetch.cpp partition.cpp partition_delete.cpp partition_fetch.cpp partition_follower.cpp
    partition_isr.cpp partition_produce.cpp)
