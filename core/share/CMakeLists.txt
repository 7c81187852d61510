# Share groups: their members, the simple assignor, the share-partition and its durable state.
kafkasim_module(share
  DEPENDS protocol log
  HOT share_partition.cpp share_partition_acquire.cpp share_settings.cpp share_state.cpp
  SOURCES share_group.cpp share_record_size.cpp simple_assignor.cpp)
