# The clients: the producer, the consumer and the admin client.
kafkasim_module(client
  DEPENDS network group
  HOT client_metadata.cpp consumer.cpp producer.cpp consumer/application.cpp consumer/commits.cpp
    consumer/coordinator_lookup.cpp consumer/fetch_lists.cpp consumer/fetcher.cpp consumer/heartbeat_thread.cpp
    consumer/membership.cpp consumer/membership_replies.cpp consumer/network_thread.cpp
    consumer/network_thread_commits.cpp consumer/poll_loop.cpp consumer/positions.cpp consumer/response_dispatch.cpp
    consumer/subscription_state.cpp consumer/transport.cpp consumer/validation.cpp librdkafka_producer/partitioner.cpp
    producer/accumulator.cpp producer/accumulator_drain.cpp producer/accumulator_load.cpp
    producer/accumulator_queues.cpp producer/completion.cpp producer/murmur2.cpp producer/producer_batch.cpp
    producer/send.cpp producer/sender.cpp producer/sequences.cpp producer/transaction_manager.cpp
    producer/transactional_requests.cpp producer/wake.cpp share/client.cpp share/held_records.cpp share/sessions.cpp
  SOURCES admin.cpp share_consumer.cpp special_members.cpp consumer/consumer_heartbeats.cpp
    consumer/consumer_membership.cpp consumer/librdkafka/application_calls.cpp consumer/librdkafka/classic_protocol.cpp
    consumer/librdkafka/commit_queue.cpp consumer/librdkafka/consumer_protocol.cpp
    consumer/librdkafka/fetch_positions.cpp consumer/librdkafka/main_thread.cpp consumer/librdkafka/offset_store.cpp
    consumer/librdkafka/prefetch_queue.cpp consumer/librdkafka/prefetcher.cpp consumer/librdkafka/rebalance.cpp
    consumer/offsets_for_times.cpp consumer/position_updates.cpp librdkafka_producer/identity.cpp
    librdkafka_producer/librdkafka_producer.cpp librdkafka_producer/partition_queue.cpp librdkafka_producer/produce.cpp
    librdkafka_producer/producer_metadata.cpp librdkafka_producer/requests.cpp librdkafka_producer/results.cpp
    producer/accumulator_older.cpp producer/leader_lookup.cpp producer/refusals.cpp share/membership.cpp)
