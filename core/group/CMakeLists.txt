kafkasim_module(group WARM PCH effects
  DEPENDS protocol coordinator
  SOURCES assignor.cpp assignor_order.cpp assignor_racks.cpp classic_group.cpp classic_group_join.cpp
    classic_group_rebalance.cpp classic_group_sync.cpp coordinator.cpp coordinator_requests.cpp coordinator_writes.cpp
    deadlines.cpp group_record_size.cpp group_shard.cpp offsets.cpp range_assignor.cpp round_robin_assignor.cpp
    sticky_assignor.cpp sticky_input.cpp sticky_equal.cpp sticky_unequal.cpp)
