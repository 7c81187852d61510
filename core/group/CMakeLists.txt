# Consumer groups: the group coordinator, committed offsets, the classic protocol and the partition assignors.
kafkasim_module(group
  DEPENDS protocol coordinator consumer_group
  HOT coordinator.cpp coordinator_consumer.cpp coordinator_views.cpp coordinator_writes.cpp deadlines.cpp
    group_record_size.cpp group_shard.cpp offsets.cpp
  SOURCES coordinator_migration.cpp coordinator_requests.cpp special_members.cpp assignor/assignor.cpp
    assignor/assignor_order.cpp assignor/assignor_racks.cpp assignor/range_assignor.cpp
    assignor/round_robin_assignor.cpp assignor/sticky_assignor.cpp assignor/sticky_equal.cpp assignor/sticky_input.cpp
    assignor/sticky_librdkafka.cpp assignor/sticky_unequal.cpp classic/classic_group.cpp classic/classic_group_join.cpp
    classic/classic_group_rebalance.cpp classic/classic_group_sync.cpp)
