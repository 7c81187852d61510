kafkasim_unit_tests(core
  base/dense_map_test.cpp base/ring_buffer_test.cpp base/shared_deque_test.cpp base/shared_map_test.cpp
  base/small_vector_test.cpp base/stable_order_test.cpp broker/checkpoint_test.cpp broker/cluster.cpp
  broker/compaction_test.cpp broker/coordinator_host_test.cpp broker/delayed_fetch_test.cpp
  broker/delete_records_test.cpp broker/dynamic_settings_test.cpp broker/fetcher_waits_test.cpp
  broker/follower_fetch_test.cpp broker/forwarder_test.cpp broker/inter_broker_requests_test.cpp
  broker/controller_channel_test.cpp
  broker/life_cycle_test.cpp broker/log_dir_commit_test.cpp broker/log_dir_failure_test.cpp
  broker/offsets_topic_test.cpp broker/partition_table_test.cpp broker/produce_test.cpp
  broker/produce_validation_test.cpp broker/producer_id_blocks_test.cpp broker/reassignment_test.cpp
  broker/replica_selector_test.cpp broker/replication_test.cpp broker/scheduled_tasks_test.cpp
  broker/scripted_controller.cpp broker/transactions_test.cpp client/admin_test.cpp client/client_metadata_test.cpp
  client/consumer/auto_commit_test.cpp client/consumer/closest_replica_test.cpp client/consumer/commit_errors_test.cpp
  client/consumer/consumer_membership_test.cpp client/consumer/cooperative_rebalance_test.cpp
  client/consumer/coordinator_lookup_test.cpp client/consumer/fake_cluster.cpp client/consumer/fetch_lists_test.cpp
  client/consumer/fetch_retry_test.cpp client/consumer/group_test.cpp client/consumer/heartbeat_test.cpp
  client/consumer/join_errors_test.cpp client/consumer/join_group_test.cpp client/consumer/offset_reset_test.cpp
  client/consumer/pattern_subscription_test.cpp client/consumer/position_errors_test.cpp
  client/consumer/positions_test.cpp client/consumer/rebalance_listener_test.cpp
  client/consumer/static_membership_test.cpp client/consumer_test.cpp client/librdkafka_partitioner_test.cpp
  client/librdkafka_queue_test.cpp
  client/producer/accumulator_test.cpp client/producer/bench.cpp client/producer/endings_test.cpp
  client/producer/flush_test.cpp client/producer/freeze_test.cpp client/producer/murmur2_test.cpp
  client/producer/orders_test.cpp client/producer/retry_test.cpp client/producer/sequences_test.cpp
  client/producer/transactions_test.cpp controller/admin_requests_test.cpp controller/alter_partition_test.cpp
  controller/controlled_shutdown_test.cpp controller/controller_test.cpp controller/elr_test.cpp
  controller/fencing_test.cpp controller/metadata_fetch_test.cpp controller/sessions_test.cpp
  coordinator/coordinator_log_test.cpp group/assignor_test.cpp group/consumer/consumer_group_test.cpp
  group/consumer/migration_test.cpp group/consumer/reconciliation_test.cpp group/consumer/server_assignor_test.cpp
  group/delete_group_test.cpp group/expiry_test.cpp group/librdkafka_sticky_test.cpp group/log_test.cpp
  group/membership_test.cpp
  group/rebalance_test.cpp group/refusals_test.cpp group/session_timeout_test.cpp group/static_members_test.cpp
  log/cleaner_test.cpp log/compacted_log_test.cpp log/epoch_cache_test.cpp log/flush_test.cpp log/log_dir_test.cpp
  log/log_test.cpp log/producer_snapshot_test.cpp log/producer_state_test.cpp log/retention_test.cpp
  log/transactions_test.cpp network/network_client_test.cpp protocol/apis_test.cpp protocol/compression_test.cpp
  protocol/topic_settings_test.cpp queue/direct_call_test.cpp queue/rabbit_queue_test.cpp queue/redis_stream_test.cpp
  queue/sqs_queue_test.cpp raft/voter_test.cpp replication/broker_epoch_test.cpp replication/fetch_test.cpp
  replication/follower_test.cpp replication/isr_proposal_test.cpp replication/isr_test.cpp
  replication/partition_test.cpp share/share_partition_test.cpp share/simple_assignor_test.cpp
  transaction/completion_test.cpp transaction/timeout_test.cpp)
