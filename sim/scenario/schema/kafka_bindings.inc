// The tables of modelled Kafka settings, included by kafka_bindings.cpp. Each description appears in the manual and in
// the JSON schema. `why` quotes it after a lead-in, so it begins with "The" or "Whether".
//
// A row binds Kafka's name to a member of a struct in core/protocol/config.hpp. The type, default and range come from
// kafka_settings.inc. core/ cannot read this table, so two kinds of setting need a row there too: a topic setting in
// core/protocol/topic_settings.cpp, and a dynamic broker setting in core/protocol/broker_settings.cpp.

constexpr Binding<BrokerConfig> kBroker[] = {
    {"replica.lag.time.max.ms", &BrokerConfig::replica_lag_time_max,
     "The time for which a follower may fail to catch up with the leader's log end offset before the leader removes "
     "it from the ISR."},
    {"replica.fetch.wait.max.ms", &BrokerConfig::replica_fetch_wait_max,
     "The maximum time for which the leader holds a follower's fetch request while it waits for "
     "replica.fetch.min.bytes."},
    {"replica.fetch.min.bytes", &BrokerConfig::replica_fetch_min_bytes,
     "The minimum number of bytes that a follower's fetch request waits for."},
    {"replica.fetch.max.bytes", &BrokerConfig::replica_fetch_max_bytes,
     "The maximum number of bytes per partition that a follower fetches in one request. The first batch of a "
     "response is returned even if it is larger."},
    {"replica.fetch.response.max.bytes", &BrokerConfig::replica_fetch_response_max_bytes,
     "The maximum number of bytes in one fetch response to a follower. The first batch is returned even if it is "
     "larger."},
    {"replica.fetch.backoff.ms", &BrokerConfig::replica_fetch_backoff,
     "The time that a follower waits before it fetches again after a fetch error."},
    {"replica.socket.timeout.ms", &BrokerConfig::replica_socket_timeout,
     "The time that a follower waits for a response from the leader before it disconnects."},
    {"num.replica.fetchers", &BrokerConfig::num_replica_fetchers,
     "The number of fetcher threads that a broker uses to replicate from each other broker. The simulator accepts "
     "at most 64."},
    {"replica.high.watermark.checkpoint.interval.ms", &BrokerConfig::replica_high_watermark_checkpoint_interval,
     "The interval at which a broker writes its high watermarks to disk. A broker that restarts after a crash "
     "begins with the checkpointed values."},
    {"broker.heartbeat.interval.ms", &BrokerConfig::broker_heartbeat_interval,
     "The interval between a broker's heartbeats to the controller."},
    {"broker.session.timeout.ms", &BrokerConfig::broker_session_timeout,
     "The time without a heartbeat after which the controller fences a broker and elects new leaders for its "
     "partitions."},
    {"controller.quorum.append.linger.ms", &BrokerConfig::controller_append_linger,
     "The time for which the controller collects metadata records before it writes them to its disk as one batch."},
    {"controller.quorum.election.timeout.ms", &BrokerConfig::quorum_election_timeout,
     "A voter that has no leader starts a new election after a random time between this value and twice this value."},
    {"controller.quorum.election.backoff.max.ms", &BrokerConfig::quorum_election_backoff_max,
     "The longest time for which a voter delays an election after the leader of the quorum has resigned."},
    {"controller.quorum.fetch.timeout.ms", &BrokerConfig::quorum_fetch_timeout,
     "The time without a successful fetch after which a voter starts an election. The leader resigns if no majority "
     "fetches for 1.5 times as long."},
    {"controller.quorum.request.timeout.ms", &BrokerConfig::quorum_request_timeout,
     "The time for which a node waits for the response to a Raft request."},
    {"controller.quorum.retry.backoff.ms", &BrokerConfig::quorum_retry_backoff,
     "The time for which a node waits before it repeats a failed Raft request."},
    {"initial.broker.registration.timeout.ms", &BrokerConfig::initial_broker_registration_timeout,
     "The time for which a starting broker tries to register with the controller before it exits."},
    {"controlled.shutdown.enable", &BrokerConfig::controlled_shutdown_enable,
     "Whether a broker that shuts down first asks the controller to move its partition leaderships to other "
     "brokers."},
    {"controlled.shutdown.max.retries", &BrokerConfig::controlled_shutdown_max_retries,
     "The number of attempts at a controlled shutdown in ZooKeeper mode. After the last one, the broker stops anyway."},
    {"controlled.shutdown.retry.backoff.ms", &BrokerConfig::controlled_shutdown_retry_backoff,
     "The time between two attempts at a controlled shutdown in ZooKeeper mode."},
    {"zookeeper.session.timeout.ms", &BrokerConfig::zookeeper_session_timeout,
     "The time without contact after which ZooKeeper ends a broker's session, so that the controller considers the "
     "broker dead. ZooKeeper limits it to between 6 s and 60 s."},
    {"zookeeper.connection.timeout.ms", &BrokerConfig::zookeeper_connection_timeout,
     "The time for which a starting broker tries to reach ZooKeeper before it exits. The default is the session "
     "timeout."},
    {"leader.imbalance.per.broker.percentage", &BrokerConfig::leader_imbalance_per_broker_percentage,
     "The percentage of its preferred partitions that a broker may not lead before the controller moves them back, in "
     "ZooKeeper mode."},
    {"unclean.leader.election.enable", &BrokerConfig::unclean_leader_election_enable,
     "Whether a replica outside the ISR and the ELR may become leader as a last resort, which can lose acknowledged "
     "records. A topic can override it."},
    {"unclean.leader.election.interval.ms", &BrokerConfig::unclean_leader_election_interval,
     "The interval at which the controller checks for offline partitions that allow an unclean leader election."},
    {"min.insync.replicas", &BrokerConfig::min_insync_replicas,
     "The minimum ISR size at which a leader accepts writes with acks=all and advances the high watermark. A topic "
     "can override it."},
    {"auto.leader.rebalance.enable", &BrokerConfig::auto_leader_rebalance_enable,
     "Whether the controller periodically moves leadership back to the preferred replicas."},
    {"leader.imbalance.check.interval.seconds", &BrokerConfig::leader_imbalance_check_interval,
     "The interval at which the controller checks for partitions that are not led by their preferred replica."},
    {"num.network.threads", &BrokerConfig::num_network_threads,
     "The number of threads that read requests from the network and send responses."},
    {"num.io.threads", &BrokerConfig::num_io_threads, "The number of request handler threads."},
    {"queued.max.requests", &BrokerConfig::queued_max_requests,
     "The number of requests that may wait for a request handler thread before the network threads block."},
    {"socket.receive.buffer.bytes", &BrokerConfig::socket_receive_buffer,
     "The size of a broker's socket receive buffer, or -1 for the system default. In the simulator it limits only "
     "the request bytes that a broker has not read yet, not the throughput of a link."},
    {"message.max.bytes", &BrokerConfig::message_max_bytes,
     "The size of the largest record batch that a broker accepts. A topic can override it with max.message.bytes."},
    {"fetch.max.bytes", &BrokerConfig::fetch_max_bytes,
     "The maximum number of bytes that a broker returns for one fetch request. The first batch is returned even if "
     "it is larger."},
    {"log.segment.bytes", &BrokerConfig::log_segment_bytes,
     "The maximum size of a log segment. A topic can override it with segment.bytes."},
    {"log.flush.interval.messages", &BrokerConfig::log_flush_interval_messages,
     "The number of unflushed records at which a broker flushes a log to disk (fsync). A topic can override it with "
     "flush.messages."},
    {"log.flush.interval.ms", &BrokerConfig::log_flush_interval,
     "The time after which a log is due for a flush to disk; if unset, log.flush.scheduler.interval.ms applies. The "
     "flush happens at the next check of the flush scheduler. A topic can override it with flush.ms."},
    {"log.flush.scheduler.interval.ms", &BrokerConfig::log_flush_check,
     "The interval at which a broker checks for logs that are due for a flush. With the default, it checks only "
     "once, log.initial.task.delay.ms after it starts."},
    {"log.flush.offset.checkpoint.interval.ms", &BrokerConfig::log_flush_offset_checkpoint_interval,
     "The interval at which a broker writes its recovery points to disk. After an unclean shutdown, it scans each "
     "log from the recovery point."},
    {"log.retention.check.interval.ms", &BrokerConfig::log_retention_check_interval,
     "The interval at which a broker checks for log segments that retention allows it to delete."},
    {"log.initial.task.delay.ms", &BrokerConfig::log_initial_task_delay,
     "The delay between the start of a broker and its first retention and flush checks."},
    {"log.retention.ms", &BrokerConfig::log_retention_ms,
     "The time for which a log segment is kept after its newest record, or -1 for no limit. It takes precedence "
     "over log.retention.minutes and log.retention.hours. A topic can override it with retention.ms."},
    {"log.retention.bytes", &BrokerConfig::log_retention_bytes,
     "The size limit of a partition's log, or -1 for no limit. The oldest segment is deleted if at least this many "
     "bytes remain. A topic can override it with retention.bytes."},
    {"log.roll.ms", &BrokerConfig::log_roll_ms,
     "The range of record timestamps in a log segment after which the next append rolls a new segment. It takes "
     "precedence over log.roll.hours. A topic can override it with segment.ms."},
    {"log.message.timestamp.before.max.ms", &BrokerConfig::timestamp_before_max,
     "The maximum time by which a record's CreateTime may be behind the broker's clock. A topic can override it "
     "with message.timestamp.before.max.ms."},
    {"log.message.timestamp.after.max.ms", &BrokerConfig::timestamp_after_max,
     "The maximum time by which a record's CreateTime may be ahead of the broker's clock. A topic can override it "
     "with message.timestamp.after.max.ms."},
    {"log.index.size.max.bytes", &BrokerConfig::log_index_size_max_bytes,
     "The maximum size of a segment's index. A full index rolls a new segment. A topic can override it with "
     "segment.index.bytes."},
    {"log.index.interval.bytes", &BrokerConfig::log_index_interval_bytes,
     "The number of log bytes between two index entries. A topic can override it with index.interval.bytes."},
    {"num.recovery.threads.per.data.dir", &BrokerConfig::num_recovery_threads_per_data_dir,
     "The number of logs per log directory that a broker recovers in parallel after an unclean shutdown."},
    {"producer.id.expiration.ms", &BrokerConfig::producer_id_expiration,
     "The time after a producer's last write at which a partition forgets its producer id and sequence numbers."},
    {"producer.id.expiration.check.interval.ms", &BrokerConfig::producer_id_expiration_check_interval,
     "The interval at which a broker removes expired producer ids."},
    {"transaction.state.log.num.partitions", &BrokerConfig::transaction_state_log_num_partitions,
     "The number of partitions of `__transaction_state`."},
    {"transaction.state.log.replication.factor", &BrokerConfig::transaction_state_log_replication_factor,
     "The replication factor of `__transaction_state`. If it is set above the number of brokers, the topic cannot be "
     "created and initTransactions() times out. Unlike Kafka, the simulator lowers the default to the number of "
     "brokers."},
    {"transaction.state.log.min.isr", &BrokerConfig::transaction_state_log_min_isr,
     "The min.insync.replicas of `__transaction_state`."},
    {"transaction.max.timeout.ms", &BrokerConfig::transaction_max_timeout,
     "The largest transaction.timeout.ms that a producer may request. With a larger value, initTransactions() "
     "fails."},
    {"transaction.abort.timed.out.transaction.cleanup.interval.ms", &BrokerConfig::transaction_abort_interval,
     "The interval at which a transaction coordinator aborts transactions that have timed out."},
    {"transactional.id.expiration.ms", &BrokerConfig::transactional_id_expiration,
     "The time without transaction activity after which a transaction coordinator forgets a transactional id."},
    {"transaction.remove.expired.transaction.cleanup.interval.ms", &BrokerConfig::transactional_id_expiry_interval,
     "The interval at which a transaction coordinator removes expired transactional ids."},
    {"transaction.partition.verification.enable", &BrokerConfig::transaction_partition_verification_enable,
     "Whether a leader verifies with the transaction coordinator that its partition belongs to a transaction before "
     "it appends the first batch of that transaction."},
    {"offsets.topic.num.partitions", &BrokerConfig::offsets_topic_num_partitions,
     "The number of partitions of `__consumer_offsets`."},
    {"offsets.topic.replication.factor", &BrokerConfig::offsets_topic_replication_factor,
     "The replication factor of `__consumer_offsets`. If it is set above the number of brokers, the topic cannot be "
     "created and no consumer group can form. Unlike Kafka, the simulator lowers the default to the number of "
     "brokers."},
    {"offsets.commit.timeout.ms", &BrokerConfig::offsets_commit_timeout,
     "The time that a group coordinator waits for an offset commit to be replicated before the commit fails."},
    {"offsets.retention.minutes", &BrokerConfig::offsets_retention,
     "The time for which committed offsets are kept after their group becomes empty. For manually assigned "
     "partitions and topics that the group no longer subscribes to, it counts from the last commit."},
    {"offsets.retention.check.interval.ms", &BrokerConfig::offsets_retention_check_interval,
     "The interval at which a group coordinator removes expired offsets and empty groups without offsets."},
    {"group.initial.rebalance.delay.ms", &BrokerConfig::group_initial_rebalance_delay,
     "The time that the coordinator waits for more members to join an empty group before it completes the first "
     "rebalance."},
    {"group.min.session.timeout.ms", &BrokerConfig::group_min_session_timeout,
     "The smallest session.timeout.ms with which a consumer may join a group."},
    {"group.max.session.timeout.ms", &BrokerConfig::group_max_session_timeout,
     "The largest session.timeout.ms with which a consumer may join a group."},
    {"group.max.size", &BrokerConfig::group_max_size, "The maximum number of members of a classic group."},
    {"group.consumer.session.timeout.ms", &BrokerConfig::group_consumer_session_timeout,
     "The time without a heartbeat after which the coordinator removes a member of the consumer protocol. A group "
     "can override it with consumer.session.timeout.ms."},
    {"group.consumer.heartbeat.interval.ms", &BrokerConfig::group_consumer_heartbeat_interval,
     "The heartbeat interval that the coordinator gives to members of the consumer protocol. A group can override it "
     "with consumer.heartbeat.interval.ms."},
    {"group.consumer.assignment.interval.ms", &BrokerConfig::group_consumer_assignment_interval,
     "The minimum time between two computations of the target assignment of a group (KIP-1263). A group can override "
     "it with consumer.assignment.interval.ms."},
    {"group.consumer.min.session.timeout.ms", &BrokerConfig::group_consumer_min_session_timeout,
     "The smallest consumer.session.timeout.ms that a group may have."},
    {"group.consumer.max.session.timeout.ms", &BrokerConfig::group_consumer_max_session_timeout,
     "The largest consumer.session.timeout.ms that a group may have."},
    {"group.consumer.min.heartbeat.interval.ms", &BrokerConfig::group_consumer_min_heartbeat_interval,
     "The smallest consumer.heartbeat.interval.ms that a group may have."},
    {"group.consumer.max.heartbeat.interval.ms", &BrokerConfig::group_consumer_max_heartbeat_interval,
     "The largest consumer.heartbeat.interval.ms that a group may have."},
    {"group.consumer.min.assignment.interval.ms", &BrokerConfig::group_consumer_min_assignment_interval,
     "The smallest consumer.assignment.interval.ms that a group may have."},
    {"group.consumer.max.assignment.interval.ms", &BrokerConfig::group_consumer_max_assignment_interval,
     "The largest consumer.assignment.interval.ms that a group may have."},
    {"group.consumer.regex.refresh.interval.ms", &BrokerConfig::group_consumer_regex_refresh_interval,
     "The interval at which the coordinator matches the patterns of a group against all topics again. It also does "
     "so when a topic is created."},
    {"group.consumer.max.size", &BrokerConfig::group_consumer_max_size,
     "The maximum number of members of a group that uses the consumer protocol."},
    {"allow.everyone.if.no.acl.found", &BrokerConfig::allow_everyone_if_no_acl_found,
     "Whether a resource is open only while it has no ACL. If false, the simulator assumes ACLs that allow "
     "everything, so only a `deny` has an effect."},
    {"connections.max.reauth.ms", &BrokerConfig::connections_max_reauth,
     "The lifetime of a SASL session. A client must authenticate again before it ends (KIP-368). With 0, an open "
     "connection is never checked again."},
    {"connection.failed.authentication.delay.ms", &BrokerConfig::failed_authentication_delay,
     "The time that a broker waits before it rejects a connection whose authentication has failed."},
    {"log.cleaner.enable", &BrokerConfig::log_cleaner_enable,
     "Whether a broker runs the log cleaner. Without it, no log is compacted."},
    {"log.cleaner.backoff.ms", &BrokerConfig::log_cleaner_backoff,
     "The time that the log cleaner sleeps when no log is due for compaction."},
    {"log.cleaner.delete.retention.ms", &BrokerConfig::log_cleaner_delete_retention,
     "The time for which a tombstone is kept after the first compaction that reaches it. A topic can override it "
     "with delete.retention.ms."},
    {"log.cleaner.min.compaction.lag.ms", &BrokerConfig::log_cleaner_min_compaction_lag,
     "The minimum age of a record before it can be compacted. A topic can override it with min.compaction.lag.ms."},
    {"log.cleaner.max.compaction.lag.ms", &BrokerConfig::log_cleaner_max_compaction_lag,
     "The age of an uncompacted record at which its log is due for compaction regardless of the dirty ratio. A "
     "topic can override it with max.compaction.lag.ms."},
    {"auto.create.topics.enable", &BrokerConfig::auto_create_topics_enable,
     "Whether a broker creates a missing topic when a client asks for its metadata. Clients can name an undeclared "
     "topic only if `cluster.config` has this setting."},
    {"delete.topic.enable", &BrokerConfig::delete_topic_enable, "Whether the controller accepts requests to delete a topic."},
    {"leader.replication.throttled.rate", &BrokerConfig::leader_throttled_rate,
     "The bytes per second that a leader sends for throttled replicas. In-sync followers count against the rate, but "
     "they are never throttled. Only `alter_config` and `reassign` can set it."},
    {"follower.replication.throttled.rate", &BrokerConfig::follower_throttled_rate,
     "The bytes per second that a follower fetches for throttled replicas. Only `alter_config` and `reassign` can set "
     "it."},
    {"replication.quota.window.num", &BrokerConfig::replication_quota_window_num,
     "The number of samples over which a broker measures the rate of throttled replicas."},
    {"replication.quota.window.size.seconds", &BrokerConfig::replication_quota_window_size,
     "The length of one sample of the rate of throttled replicas."},
    {"quota.window.num", &BrokerConfig::quota_window_num,
     "The number of samples over which a broker measures the rate of a client that has a quota."},
    {"quota.window.size.seconds", &BrokerConfig::quota_window_size,
     "The length of one sample of the rate of a client that has a quota."},
};

constexpr Binding<TopicConfig> kTopic[] = {
    {"delete.retention.ms", &TopicConfig::delete_retention,
     "The time for which a tombstone is kept after the first compaction that reaches it."},
    {"min.compaction.lag.ms", &TopicConfig::min_compaction_lag,
     "The minimum age of a record before it can be compacted."},
    {"max.compaction.lag.ms", &TopicConfig::max_compaction_lag,
     "The age of an uncompacted record at which the log is due for compaction regardless of the dirty ratio."},
    {"min.insync.replicas", &TopicConfig::min_insync_replicas,
     "The minimum ISR size at which the leader accepts writes with acks=all and advances the high watermark. A "
     "value above the replication factor counts as the replication factor."},
    {"unclean.leader.election.enable", &TopicConfig::unclean_leader_election_enable,
     "Whether a replica outside the ISR and the ELR may become leader as a last resort, which can lose acknowledged "
     "records."},
    {"max.message.bytes", &TopicConfig::max_message_bytes,
     "The size of the largest record batch that the topic accepts."},
    {"segment.bytes", &TopicConfig::segment_bytes,
     "The maximum size of a log segment. A batch that does not fit rolls a new segment."},
    {"internal.segment.bytes", &TopicConfig::segment_bytes,
     "The same as segment.bytes, but without the minimum of 1 MiB. Kafka has this internal setting for tests."},
    {"flush.messages", &TopicConfig::flush_messages,
     "The number of unflushed records at which a broker flushes the log to disk (fsync)."},
    {"flush.ms", &TopicConfig::flush_interval,
     "The time after which the log is due for a flush to disk. The flush happens at the broker's next check, so "
     "log.flush.scheduler.interval.ms must be set too."},
    {"segment.ms", &TopicConfig::segment_ms,
     "The range of record timestamps in a log segment after which the next append rolls a new segment."},
    {"retention.ms", &TopicConfig::retention,
     "The time for which a log segment is kept after its newest record, or -1 for no limit. It applies if "
     "cleanup.policy includes delete."},
    {"retention.bytes", &TopicConfig::retention_bytes,
     "The size limit of a partition's log, or -1 for no limit. The oldest segment is deleted if at least this many "
     "bytes remain. It applies if cleanup.policy includes delete."},
    {"message.timestamp.before.max.ms", &TopicConfig::timestamp_before_max,
     "The maximum time by which a record's CreateTime may be behind the broker's clock. The leader rejects older "
     "records."},
    {"message.timestamp.after.max.ms", &TopicConfig::timestamp_after_max,
     "The maximum time by which a record's CreateTime may be ahead of the broker's clock. The leader rejects later "
     "records."},
    {"segment.index.bytes", &TopicConfig::segment_index_bytes,
     "The maximum size of a segment's index. A full index rolls a new segment."},
    {"index.interval.bytes", &TopicConfig::index_interval_bytes, "The number of log bytes between two index entries."},
};

// The settings that producers and consumers share.
constexpr Binding<ClientConfig> kClient[] = {
    {"request.timeout.ms", &ClientConfig::request_timeout,
     "The time that the client waits for a response. After it, the client disconnects, and all requests in flight "
     "on that connection fail."},
    {"retry.backoff.ms", &ClientConfig::retry_backoff,
     "The wait before the first retry of a failed request. It doubles with each further failure, up to "
     "retry.backoff.max.ms."},
    {"retry.backoff.max.ms", &ClientConfig::retry_backoff_max,
     "The upper limit of the exponential backoff between retries."},
    {"reconnect.backoff.ms", &ClientConfig::reconnect_backoff,
     "The wait before the client reconnects to a broker. It doubles with each further failure, up to "
     "reconnect.backoff.max.ms. If only this setting is given, the wait does not grow."},
    {"reconnect.backoff.max.ms", &ClientConfig::reconnect_backoff_max,
     "The upper limit of the exponential backoff between connection attempts."},
    {"socket.connection.setup.timeout.ms", &ClientConfig::socket_connection_setup_timeout,
     "The time that the client waits for a connection to be established. It doubles with each further failure, up "
     "to socket.connection.setup.timeout.max.ms."},
    {"socket.connection.setup.timeout.max.ms", &ClientConfig::socket_connection_setup_timeout_max,
     "The upper limit of the connection setup timeout."},
    {"connections.max.idle.ms", &ClientConfig::connections_max_idle,
     "The idle time after which the client closes a connection."},
    {"metadata.max.age.ms", &ClientConfig::metadata_max_age,
     "The age at which the client refreshes its metadata even if it has seen no error."},
    {"send.buffer.bytes", &ClientConfig::send_buffer,
     "The size of the socket send buffer, or -1 for the system default. In the simulator it limits only the request "
     "bytes that a broker has not accepted yet, not the throughput of a link."},
    {"metadata.recovery.rebootstrap.trigger.ms", &ClientConfig::rebootstrap_trigger,
     "The time without a successful metadata response after which the client starts again from its bootstrap "
     "servers. It applies if metadata.recovery.strategy is rebootstrap."},
};

constexpr Binding<ProducerConfig> kProducer[] = {
    {"enable.idempotence", &ProducerConfig::enable_idempotence,
     "Whether the producer adds sequence numbers so that the leader can discard retried duplicates and keep batches "
     "in order. If it is not set, it is turned off by acks=0, acks=1 or retries=0."},
    {"retries", &ProducerConfig::retries,
     "The maximum number of times that the producer retries a batch after a retriable error, within "
     "delivery.timeout.ms."},
    {"delivery.timeout.ms", &ProducerConfig::delivery_timeout,
     "The time after which a batch that is not acknowledged fails, including the time in the buffer and all "
     "retries. It must be at least linger.ms plus request.timeout.ms."},
    {"linger.ms", &ProducerConfig::linger,
     "The time that the producer waits for more records before it sends a batch that is not full."},
    {"batch.size", &ProducerConfig::batch_size,
     "The size in bytes at which a batch is full and is sent without waiting for linger.ms."},
    {"max.request.size", &ProducerConfig::max_request_size,
     "The maximum size of a produce request in bytes. A larger record fails with RecordTooLargeException."},
    {"buffer.memory", &ProducerConfig::buffer_memory,
     "The memory in bytes for batches that are waiting to be sent or acknowledged. When it is used up, send() "
     "blocks."},
    {"max.block.ms", &ProducerConfig::max_block,
     "The maximum time that send() blocks while it waits for metadata or buffer memory. After it, the record fails "
     "with a TimeoutException."},
    {"max.in.flight.requests.per.connection", &ProducerConfig::max_in_flight,
     "The maximum number of unacknowledged requests per broker connection. Idempotence allows at most 5. Without "
     "idempotence, a value above 1 lets retries reorder records."},
    {"partitioner.adaptive.partitioning.enable", &ProducerConfig::partitioner_adaptive,
     "Whether the default partitioner sends fewer records without a key to partitions that have more batches "
     "waiting."},
    {"partitioner.availability.timeout.ms", &ProducerConfig::partitioner_availability_timeout,
     "The time for which a broker may accept no batches before the adaptive partitioner avoids its partitions. The "
     "value 0 turns this off."},
    {"partitioner.ignore.keys", &ProducerConfig::partitioner_ignore_keys,
     "Whether the default partitioner ignores keys and treats all records like records without a key."},
    {"transaction.timeout.ms", &ProducerConfig::transaction_timeout,
     "The time for which a transaction may stay open before the transaction coordinator aborts it."},
};

constexpr Binding<ConsumerGroupConfig> kConsumerGroup[] = {
    {"consumer.session.timeout.ms", &ConsumerGroupConfig::session_timeout,
     "The session timeout of this group's members with group.protocol=consumer. It overrides the broker's "
     "group.consumer.session.timeout.ms."},
    {"consumer.heartbeat.interval.ms", &ConsumerGroupConfig::heartbeat_interval,
     "The heartbeat interval of this group's members with group.protocol=consumer. It overrides the broker's "
     "group.consumer.heartbeat.interval.ms."},
    {"consumer.assignment.interval.ms", &ConsumerGroupConfig::assignment_interval,
     "The minimum time between two computations of this group's target assignment. It overrides the broker's "
     "group.consumer.assignment.interval.ms."},
};

constexpr Binding<ConsumerConfig> kConsumer[] = {
    {"session.timeout.ms", &ConsumerConfig::session_timeout,
     "The time without a heartbeat after which the group coordinator removes the member and starts a rebalance."},
    {"heartbeat.interval.ms", &ConsumerConfig::heartbeat_interval,
     "The interval between the member's heartbeats to the group coordinator. It must be below session.timeout.ms."},
    {"max.poll.interval.ms", &ConsumerConfig::max_poll_interval,
     "The maximum time between two calls of poll(). After it, the member leaves the group; a static member keeps its "
     "partitions until its session ends. It is also the member's rebalance timeout."},
    {"max.poll.records", &ConsumerConfig::max_poll_records,
     "The maximum number of records that one poll() returns. It does not change how much the consumer fetches."},
    {"enable.auto.commit", &ConsumerConfig::enable_auto_commit,
     "Whether the consumer commits its positions automatically during poll() and close(). The scenario key `commit` "
     "sets it too, and the two must agree."},
    {"auto.commit.interval.ms", &ConsumerConfig::auto_commit_interval,
     "The interval between automatic offset commits."},
    {"exclude.internal.topics", &ConsumerConfig::exclude_internal_topics,
     "Whether a subscription by pattern excludes internal topics."},
    {"fetch.min.bytes", &ConsumerConfig::fetch_min_bytes,
     "The minimum number of bytes that a fetch request waits for at the broker, for at most fetch.max.wait.ms."},
    {"fetch.max.wait.ms", &ConsumerConfig::fetch_max_wait,
     "The maximum time for which a broker holds a fetch request while it waits for fetch.min.bytes."},
    {"fetch.max.bytes", &ConsumerConfig::fetch_max_bytes,
     "The maximum number of bytes in one fetch response. The first batch is returned even if it is larger."},
    {"max.partition.fetch.bytes", &ConsumerConfig::max_partition_fetch_bytes,
     "The maximum number of bytes per partition in one fetch response. The first batch of a response is returned "
     "even if it is larger."},
    {"default.api.timeout.ms", &ConsumerConfig::default_api_timeout,
     "The timeout of blocking calls that are given no timeout, such as commitSync()."},
};

constexpr std::string_view kSecurityProtocolDoc =
    "The protocol of the client's connections. With SSL or SASL_SSL, both ends spend CPU time on each byte, and the "
    "broker cannot use zero copy.";

constexpr std::string_view kRecoveryDoc =
    "The behaviour of the client when none of the brokers that it knows is available. With rebootstrap, it "
    "discards its metadata and starts again from its bootstrap servers. With none, it keeps trying the known "
    "brokers.";

// Settings that do not map to one integer, duration or boolean member. Most are converted by apply_setting().
constexpr Special kSpecial[] = {
    {Section::broker, "log.retention.minutes",
     "The retention time in minutes. It applies if log.retention.ms is not set."},
    {Section::broker, "log.retention.hours",
     "The retention time in hours. It applies if neither log.retention.ms nor log.retention.minutes is set."},
    {Section::broker, "log.roll.hours", "The same as log.roll.ms, in hours. It applies if log.roll.ms is not set."},
    {Section::broker, "log.message.timestamp.type",
     "The source of record timestamps: the producer (CreateTime) or the leader (LogAppendTime). A topic can "
     "override it with message.timestamp.type."},
    {Section::broker, "num.partitions", 
     "The number of partitions of an automatically created topic, and of a topic that has no `partitions` key."},
    {Section::topic, "leader.replication.throttled.replicas",
     "The replicas that count against leader.replication.throttled.rate: a list of PARTITION:BROKER, or `*`."},
    {Section::topic, "follower.replication.throttled.replicas",
     "The replicas that count against follower.replication.throttled.rate: a list of PARTITION:BROKER, or `*`."},
    {Section::consumer, "allow.auto.create.topics",
     "Whether the client's metadata requests let a broker create a missing topic (see auto.create.topics.enable)."},
    {Section::broker, "default.replication.factor",
     "The replication factor of an automatically created topic, and of a topic that has no `replication.factor` key. "
     "If it is not set, the latter has 3 replicas, or one on each broker if there are fewer."},
    {Section::broker, "log.cleanup.policy",
     "The default cleanup policy: delete, compact or both. A topic can override it with cleanup.policy."},
    {Section::broker, "log.cleaner.min.cleanable.ratio",
     "The uncompacted fraction of a log above which the log is due for compaction. A topic can override it with "
     "min.cleanable.dirty.ratio."},
    {Section::broker, "log.cleaner.io.max.bytes.per.second",
     "The limit on the bytes per second that the log cleaner reads and writes. In the simulator, compaction takes "
     "time only if this limit is set."},
    {Section::topic, "min.cleanable.dirty.ratio",
     "The uncompacted fraction of the log above which the log is due for compaction."},
    {Section::topic, "cleanup.policy",
     "The cleanup policy: delete, compact or both. With delete, old segments are deleted by age and size. With "
     "compact, the log cleaner keeps the latest record of each key."},
    {Section::broker, "compression.type",
     "The codec with which topics store batches, unless they set their own. `producer` keeps the producer's codec."},
    {Section::topic, "compression.type",
     "The codec with which the topic stores batches. `producer` keeps the producer's codec. With any other value, the "
     "leader recompresses each batch that has a different codec."},
    {Section::producer, "compression.type",
     "The codec with which the producer compresses the records of each batch: none, gzip, snappy, lz4 or zstd."},
    {Section::topic, "message.timestamp.type",
     "The source of record timestamps: the producer (CreateTime) or the leader (LogAppendTime)."},
    {Section::producer, "acks",
     "The acknowledgement that the producer waits for. With 0, a record counts as sent once it is written to the "
     "socket. With 1, the producer waits for the leader's append, and with all or -1 for all in-sync replicas."},
    {Section::producer, "partitioner.class",
     "The partitioner that replaces the default one. Only org.apache.kafka.clients.producer.RoundRobinPartitioner "
     "is modelled. It sends records to the partitions in turn and ignores keys."},
    {Section::broker, "security.inter.broker.protocol",
     "The protocol of the connections between brokers. With SSL or SASL_SSL, replication costs CPU time for each byte, "
     "and the leader cannot use zero copy."},
    {Section::producer, "security.protocol", kSecurityProtocolDoc},
    {Section::consumer, "security.protocol", kSecurityProtocolDoc},
    {Section::producer, "metadata.recovery.strategy", kRecoveryDoc},
    {Section::consumer, "metadata.recovery.strategy", kRecoveryDoc},
    {Section::producer, "transactional.id",
     "The id that makes the producer transactional and identifies it across restarts. A new producer with the same "
     "id fences the old one. It requires idempotence."},
    {Section::consumer, "isolation.level",
     "The visibility of transactional records. With read_committed, the consumer reads only below the last stable "
     "offset and skips aborted records. With read_uncommitted, it reads all records below the high watermark."},
    {Section::consumer, "auto.offset.reset",
     "The position at which the consumer starts if there is no committed offset or its offset is out of range: "
     "earliest, latest, or by_duration with an ISO 8601 duration, as in by_duration:PT1H. With none, poll() throws "
     "an exception."},
    {Section::consumer, "group.protocol",
     "The rebalance protocol: classic, or consumer (KIP-848). With consumer, the coordinator computes the "
     "assignment, and session.timeout.ms, heartbeat.interval.ms and partition.assignment.strategy cannot be set."},
    {Section::consumer, "group.remote.assignor",
     "The server-side assignor that a member with group.protocol=consumer prefers: uniform or range. If no member "
     "sets it, the coordinator uses the first of group.consumer.assignors."},
    {Section::broker, "group.consumer.assignors",
     "The server-side assignors of the consumer protocol. The first is the default. Only uniform and range are "
     "modelled."},
    {Section::broker, "group.consumer.migration.policy",
     "The directions in which a group with members may change between the classic and the consumer protocol: "
     "bidirectional, upgrade, downgrade or disabled."},
    {Section::broker, "group.coordinator.rebalance.protocols",
     "The rebalance protocols that the coordinator accepts. Without consumer, poll() of a member with "
     "group.protocol=consumer throws UnsupportedVersionException. The other entries have no effect."},
    {Section::consumer, "partition.assignment.strategy",
     "The assignors that the member supports, in order of preference. Use Kafka's class names or the short names "
     "range, roundrobin, sticky and cooperative-sticky. Rebalancing is cooperative only if cooperative-sticky is "
     "the only assignor in the list."},
    {Section::consumer, "group.instance.id",
     "The id that makes the consumer a static member (KIP-345). A static member that restarts within "
     "session.timeout.ms gets its partitions back without a rebalance."},
    {Section::consumer, "client.rack",
     "The rack that the consumer reports, for rack-aware assignment (KIP-881) and for fetching from a follower "
     "(KIP-392). The scenario key `rack` only places the machine and does not set it."},
    {Section::broker, "replica.selector.class",
     "The class that selects the replica from which a consumer fetches; if unset, consumers fetch from the leader. "
     "Only org.apache.kafka.common.replica.RackAwareReplicaSelector is modelled. It selects an in-sync replica in "
     "the consumer's client.rack (KIP-392)."},
};
