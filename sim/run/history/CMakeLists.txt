# The history of what the clients did and saw. It is part of the state. A run reads only the records of
# a batch from it.
kafkasim_module(history
  DEPENDS net client log
  HOT append_times.cpp burrow_window.cpp controller_history.cpp dated_count.cpp histogram.cpp history.cpp
    history_copies.cpp history_deletions.cpp deliveries/history_deliveries.cpp history_groups.cpp history_partitions.cpp
    history_producers.cpp interval_set.cpp deliveries/key_order.cpp latency_split.cpp log_summary.cpp paged_counts.cpp
    deliveries/late_sends.cpp deliveries/record_latency.cpp share_history.cpp single_copies.cpp takeovers.cpp
  SOURCES deliveries/application_deliveries.cpp deliveries/group_latencies.cpp pauses/listener_pauses.cpp
    outside_history.cpp pauses/pause_parts.cpp pipeline_inputs.cpp deliveries/record_offsets.cpp special_members.cpp)
