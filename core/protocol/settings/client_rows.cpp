// The modelled settings of producers, consumers and groups. A socket.connection.setup timeout of 127 s is that of
// Linux, which applied before the settings existed.
#include "core/protocol/settings/kafka_setting.hpp"

namespace kafkasim {
namespace client_rows {

using enum Section;
using enum SettingType;

// The descriptions that producers and consumers share.
constexpr std::string_view kRequestTimeoutDoc =
    "The time that the client waits for a response. After it, the client disconnects, and all requests in flight on "
    "that connection fail.";
constexpr std::string_view kRetryBackoffDoc =
    "The wait before the first retry of a failed request. It doubles with each further failure, up to "
    "retry.backoff.max.ms.";
constexpr std::string_view kRetryBackoffMaxDoc = "The upper limit of the exponential backoff between retries.";
constexpr std::string_view kReconnectBackoffDoc =
    "The wait before the client reconnects to a broker. It doubles with each further failure, up to "
    "reconnect.backoff.max.ms. If only this setting is given, the wait does not grow.";
constexpr std::string_view kReconnectBackoffMaxDoc =
    "The upper limit of the exponential backoff between connection attempts.";
constexpr std::string_view kSocketConnectionSetupTimeoutDoc =
    "The time that the client waits for a connection to be established. It doubles with each further failure, up to "
    "socket.connection.setup.timeout.max.ms.";
constexpr std::string_view kSocketConnectionSetupTimeoutMaxDoc = "The upper limit of the connection setup timeout.";
constexpr std::string_view kConnectionsMaxIdleDoc = "The idle time after which the client closes a connection.";
constexpr std::string_view kMetadataMaxAgeDoc =
    "The age at which the client refreshes its metadata even if it has seen no error.";
constexpr std::string_view kSendBufferBytesDoc =
    "The size of the socket send buffer, or -1 for the system default. In the simulator it limits only the request "
    "bytes that a broker has not accepted yet, not the throughput of a link.";
constexpr std::string_view kMetadataRecoveryRebootstrapTriggerDoc =
    "The time without a successful metadata response after which the client starts again from its bootstrap "
    "servers. It applies if metadata.recovery.strategy is rebootstrap.";
constexpr std::string_view kSecurityProtocolDoc =
    "The protocol of the client's connections. With SSL or SASL_SSL, both ends spend CPU time on each byte, and the "
    "broker cannot use zero copy.";
constexpr std::string_view kRecoveryDoc =
    "The behaviour of the client when none of the brokers that it knows is available. With rebootstrap, it discards "
    "its metadata and starts again from its bootstrap servers. With none, it keeps trying the known brokers.";

// clang-format off
constexpr KafkaSetting kRows[] = {
    {producer, "request.timeout.ms", integer32, "30000", "[0,...]",
     {.member = &ClientConfig::request_timeout, .least = 1,
      .doc = kRequestTimeoutDoc}},
    {producer, "retry.backoff.ms", integer64, "100", "[0,...]",
     {.member = &ClientConfig::retry_backoff,
      .doc = kRetryBackoffDoc}},
    {producer, "retry.backoff.max.ms", integer64, "1000", "[0,...]",
     {.added = {3, 7}, .member = &ClientConfig::retry_backoff_max,
      .doc = kRetryBackoffMaxDoc}},
    {producer, "reconnect.backoff.ms", integer64, "50", "[0,...]",
     {.member = &ClientConfig::reconnect_backoff,
      .doc = kReconnectBackoffDoc}},
    {producer, "reconnect.backoff.max.ms", integer64, "1000", "[0,...]",
     {.added = {0, 11}, .member = &ClientConfig::reconnect_backoff_max,
      .doc = kReconnectBackoffMaxDoc}},
    {producer, "socket.connection.setup.timeout.ms", integer64, "10000", "",
     {.added = {2, 7}, .older = {{{{2, 7}, "KIP-601", "127000"}}},
      .member = &ClientConfig::socket_connection_setup_timeout, .least = 1,
      .doc = kSocketConnectionSetupTimeoutDoc}},
    {producer, "socket.connection.setup.timeout.max.ms", integer64, "30000", "",
     {.added = {2, 7}, .older = {{{{2, 8}, "", "127000"}}},
      .member = &ClientConfig::socket_connection_setup_timeout_max, .least = 1,
      .doc = kSocketConnectionSetupTimeoutMaxDoc}},
    {producer, "connections.max.idle.ms", integer64, "540000", "",
     {.member = &ClientConfig::connections_max_idle, .negative_is_endless = true,
      .doc = kConnectionsMaxIdleDoc}},
    {producer, "metadata.max.age.ms", integer64, "300000", "[0,...]",
     {.member = &ClientConfig::metadata_max_age,
      .doc = kMetadataMaxAgeDoc}},
    {producer, "send.buffer.bytes", integer32, "131072", "[-1,...]",
     {.member = &ClientConfig::send_buffer,
      .doc = kSendBufferBytesDoc}},
    {producer, "metadata.recovery.rebootstrap.trigger.ms", integer64, "300000", "[0,...]",
     {.added = {4, 0}, .older = {{{{4, 0}, "KIP-1102", "9223372036854775807"}}},
      .member = &ClientConfig::rebootstrap_trigger,
      .doc = kMetadataRecoveryRebootstrapTriggerDoc}},
    {producer, "enable.idempotence", boolean, "true", "",
     {.added = {0, 11}, .older = {{{{3, 0}, "KIP-679", "false"}}}, .member = &ProducerConfig::enable_idempotence,
      .doc = "Whether the producer adds sequence numbers so that the leader can discard retried duplicates and keep "
             "batches in order. If it is not set, it is turned off by acks=0, acks=1 or retries=0."}},
    {producer, "retries", integer32, "2147483647", "[0,...,2147483647]",
     {.older = {{{{2, 1}, "KIP-91", "0"}}}, .member = &ProducerConfig::retries,
      .doc = "The maximum number of times that the producer retries a batch after a retriable error, within "
             "delivery.timeout.ms."}},
    {producer, "delivery.timeout.ms", integer32, "120000", "[0,...]",
     {.added = {2, 1}, .member = &ProducerConfig::delivery_timeout,
      .doc = "The time after which a batch that is not acknowledged fails, including the time in the buffer and all "
             "retries. It must be at least linger.ms plus request.timeout.ms."}},
    {producer, "linger.ms", integer64, "5", "[0,...]",
     {.older = {{{{4, 0}, "KIP-1030", "0"}}}, .member = &ProducerConfig::linger,
      .doc = "The time that the producer waits for more records before it sends a batch that is not full."}},
    {producer, "batch.size", integer32, "16384", "[0,...]",
     {.member = &ProducerConfig::batch_size,
      .doc = "The size in bytes at which a batch is full and is sent without waiting for linger.ms."}},
    {producer, "max.request.size", integer32, "1048576", "[0,...]",
     {.member = &ProducerConfig::max_request_size,
      .doc = "The maximum size of a produce request in bytes. A larger record fails with RecordTooLargeException."}},
    {producer, "buffer.memory", integer64, "33554432", "[0,...]",
     {.member = &ProducerConfig::buffer_memory,
      .doc = "The memory in bytes for batches that are waiting to be sent or acknowledged. When it is used up, "
             "send() blocks."}},
    {producer, "max.block.ms", integer64, "60000", "[0,...]",
     {.member = &ProducerConfig::max_block,
      .doc = "The maximum time that send() blocks while it waits for metadata or buffer memory. After it, the "
             "record fails with a TimeoutException."}},
    {producer, "max.in.flight.requests.per.connection", integer32, "5", "[1,...]",
     {.member = &ProducerConfig::max_in_flight,
      .doc = "The maximum number of unacknowledged requests per broker connection. Idempotence allows at most 5. "
             "Without idempotence, a value above 1 lets retries reorder records."}},
    {producer, "partitioner.adaptive.partitioning.enable", boolean, "true", "",
     {.added = {3, 3}, .member = &ProducerConfig::partitioner_adaptive,
      .doc = "Whether the default partitioner sends fewer records without a key to partitions that have more "
             "batches waiting."}},
    {producer, "partitioner.availability.timeout.ms", integer64, "0", "[0,...]",
     {.added = {3, 3}, .member = &ProducerConfig::partitioner_availability_timeout,
      .doc = "The time for which a broker may accept no batches before the adaptive partitioner avoids its "
             "partitions. The value 0 turns this off."}},
    {producer, "partitioner.ignore.keys", boolean, "false", "",
     {.added = {3, 3}, .member = &ProducerConfig::partitioner_ignore_keys,
      .doc = "Whether the default partitioner ignores keys and treats all records like records without a key."}},
    {producer, "transaction.timeout.ms", integer32, "60000", "",
     {.added = {0, 11}, .member = &ProducerConfig::transaction_timeout,
      .doc = "The time for which a transaction may stay open before the transaction coordinator aborts it."}},
    {producer, "compression.type", string, "none", "[none, gzip, snappy, lz4, zstd]",
     {.doc = "The codec with which the producer compresses the records of each batch: none, gzip, snappy, lz4 or "
             "zstd."}},
    {producer, "acks", string, "all", "[all, -1, 0, 1]",
     {.older = {{{{3, 0}, "KIP-679", "1"}}},
      .doc = "The acknowledgement that the producer waits for. With 0, a record counts as sent once it is written "
             "to the socket. With 1, the producer waits for the leader's append, and with all or -1 for all in-sync "
             "replicas."}},
    {producer, "partitioner.class", string, "null", "",
     {.doc = "The partitioner that replaces the default one. Only "
             "org.apache.kafka.clients.producer.RoundRobinPartitioner is modelled. It sends records to the "
             "partitions in turn and ignores keys."}},
    {producer, "security.protocol", string, "PLAINTEXT",
     "(case insensitive) [SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT]",
     {.doc = kSecurityProtocolDoc}},
    {producer, "metadata.recovery.strategy", string, "rebootstrap", "(case insensitive) [REBOOTSTRAP, NONE]",
     {.added = {3, 8}, .older = {{{{4, 0}, "KIP-1102", "none"}}},
      .doc = kRecoveryDoc}},
    {producer, "transactional.id", string, "null", "non-empty string",
     {.added = {0, 11},
      .doc = "The id that makes the producer transactional and identifies it across restarts. A new producer with "
             "the same id fences the old one. It requires idempotence."}},
    {consumer, "request.timeout.ms", integer32, "30000", "[0,...]",
     {.older = {{{{2, 0}, "KIP-266", "305000"}, {{0, 10, 1}, "KIP-62", "40000"}}},
      .member = &ClientConfig::request_timeout, .least = 1,
      .doc = kRequestTimeoutDoc}},
    {consumer, "retry.backoff.ms", integer64, "100", "[0,...]",
     {.member = &ClientConfig::retry_backoff,
      .doc = kRetryBackoffDoc}},
    {consumer, "retry.backoff.max.ms", integer64, "1000", "[0,...]",
     {.added = {3, 7}, .member = &ClientConfig::retry_backoff_max,
      .doc = kRetryBackoffMaxDoc}},
    {consumer, "reconnect.backoff.ms", integer64, "50", "[0,...]",
     {.member = &ClientConfig::reconnect_backoff,
      .doc = kReconnectBackoffDoc}},
    {consumer, "reconnect.backoff.max.ms", integer64, "1000", "[0,...]",
     {.added = {0, 11}, .member = &ClientConfig::reconnect_backoff_max,
      .doc = kReconnectBackoffMaxDoc}},
    {consumer, "socket.connection.setup.timeout.ms", integer64, "10000", "",
     {.added = {2, 7}, .older = {{{{2, 7}, "KIP-601", "127000"}}},
      .member = &ClientConfig::socket_connection_setup_timeout, .least = 1,
      .doc = kSocketConnectionSetupTimeoutDoc}},
    {consumer, "socket.connection.setup.timeout.max.ms", integer64, "30000", "",
     {.added = {2, 7}, .older = {{{{2, 8}, "", "127000"}}},
      .member = &ClientConfig::socket_connection_setup_timeout_max, .least = 1,
      .doc = kSocketConnectionSetupTimeoutMaxDoc}},
    {consumer, "connections.max.idle.ms", integer64, "540000", "",
     {.member = &ClientConfig::connections_max_idle, .negative_is_endless = true,
      .doc = kConnectionsMaxIdleDoc}},
    {consumer, "metadata.max.age.ms", integer64, "300000", "[0,...]",
     {.member = &ClientConfig::metadata_max_age,
      .doc = kMetadataMaxAgeDoc}},
    {consumer, "send.buffer.bytes", integer32, "131072", "[-1,...]",
     {.member = &ClientConfig::send_buffer,
      .doc = kSendBufferBytesDoc}},
    {consumer, "metadata.recovery.rebootstrap.trigger.ms", integer64, "300000", "[0,...]",
     {.added = {4, 0}, .older = {{{{4, 0}, "KIP-1102", "9223372036854775807"}}},
      .member = &ClientConfig::rebootstrap_trigger,
      .doc = kMetadataRecoveryRebootstrapTriggerDoc}},
    {consumer, "session.timeout.ms", integer32, "45000", "",
     {.older = {{{{3, 0}, "KIP-735", "10000"}, {{0, 10, 1}, "KIP-62", "30000"}}},
      .member = &ConsumerConfig::session_timeout, .least = 1,
      .doc = "The time without a heartbeat after which the group coordinator removes the member and starts a "
             "rebalance."}},
    {consumer, "heartbeat.interval.ms", integer32, "3000", "",
     {.member = &ConsumerConfig::heartbeat_interval, .least = 0,
      .doc = "The interval between the member's heartbeats to the group coordinator. It must be below "
             "session.timeout.ms."}},
    {consumer, "max.poll.interval.ms", integer32, "300000", "[1,...]",
     {.added = {0, 10, 1}, .member = &ConsumerConfig::max_poll_interval,
      .doc = "The maximum time between two calls of poll(). After it, the member leaves the group; a static member "
             "keeps its partitions until its session ends. It is also the member's rebalance timeout."}},
    {consumer, "max.poll.records", integer32, "500", "[1,...]",
     {.older = {{{{0, 10, 1}, "KIP-62", "2147483647"}}}, .member = &ConsumerConfig::max_poll_records,
      .doc = "The maximum number of records that one poll() returns. It does not change how much the consumer "
             "fetches."}},
    {consumer, "enable.auto.commit", boolean, "true", "",
     {.member = &ConsumerConfig::enable_auto_commit,
      .doc = "Whether the consumer commits its positions automatically during poll() and close(). The scenario key "
             "`commit` sets it too, and the two must agree."}},
    {consumer, "auto.commit.interval.ms", integer32, "5000", "[0,...]",
     {.member = &ConsumerConfig::auto_commit_interval,
      .doc = "The interval between automatic offset commits."}},
    {consumer, "exclude.internal.topics", boolean, "true", "",
     {.member = &ConsumerConfig::exclude_internal_topics,
      .doc = "Whether a subscription by pattern excludes internal topics."}},
    {consumer, "fetch.min.bytes", integer32, "1", "[0,...]",
     {.member = &ConsumerConfig::fetch_min_bytes,
      .doc = "The minimum number of bytes that a fetch request waits for at the broker, for at most "
             "fetch.max.wait.ms."}},
    {consumer, "fetch.max.wait.ms", integer32, "500", "[0,...]",
     {.member = &ConsumerConfig::fetch_max_wait,
      .doc = "The maximum time for which a broker holds a fetch request while it waits for fetch.min.bytes."}},
    {consumer, "fetch.max.bytes", integer32, "52428800", "[0,...]",
     {.added = {0, 10, 1}, .older = {{{{0, 10, 1}, "KIP-74", "2147483647"}}},
      .member = &ConsumerConfig::fetch_max_bytes,
      .doc = "The maximum number of bytes in one fetch response. The first batch is returned even if it is larger."}},
    {consumer, "max.partition.fetch.bytes", integer32, "1048576", "[0,...]",
     {.member = &ConsumerConfig::max_partition_fetch_bytes,
      .doc = "The maximum number of bytes per partition in one fetch response. The first batch of a response is "
             "returned even if it is larger."}},
    {consumer, "default.api.timeout.ms", integer32, "60000", "[0,...]",
     {.added = {2, 0}, .older = {{{{2, 0}, "KIP-266", "2147483647"}}}, .member = &ConsumerConfig::default_api_timeout,
      .doc = "The timeout of blocking calls that are given no timeout, such as commitSync()."}},
    {consumer, "allow.auto.create.topics", boolean, "true", "",
     {.added = {2, 3},
      .doc = "Whether the client's metadata requests let a broker create a missing topic (see "
             "auto.create.topics.enable)."}},
    {consumer, "security.protocol", string, "PLAINTEXT",
     "(case insensitive) [SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT]",
     {.doc = kSecurityProtocolDoc}},
    {consumer, "metadata.recovery.strategy", string, "rebootstrap", "(case insensitive) [REBOOTSTRAP, NONE]",
     {.added = {3, 8}, .older = {{{{4, 0}, "KIP-1102", "none"}}},
      .doc = kRecoveryDoc}},
    {consumer, "isolation.level", string, "read_uncommitted", "[read_committed, read_uncommitted]",
     {.added = {0, 11},
      .doc = "The visibility of transactional records. With read_committed, the consumer reads only below the last "
             "stable offset and skips aborted records. With read_uncommitted, it reads all records below the high "
             "watermark."}},
    {consumer, "auto.offset.reset", string, "latest", "[latest, earliest, none, by_duration:PnDTnHnMn.nS]",
     {.doc = "The position at which the consumer starts if there is no committed offset or its offset is out of "
             "range: earliest, latest, or by_duration with an ISO 8601 duration, as in by_duration:PT1H. With none, "
             "poll() throws an exception."}},
    {consumer, "group.protocol", string, "classic", "(case insensitive) [CONSUMER, CLASSIC]",
     {.added = {3, 7},
      .doc = "The rebalance protocol: classic, or consumer (KIP-848). With consumer, the coordinator computes the "
             "assignment, and session.timeout.ms, heartbeat.interval.ms and partition.assignment.strategy cannot be "
             "set."}},
    {consumer, "group.remote.assignor", string, "null", "",
     {.added = {3, 7},
      .doc = "The server-side assignor that a member with group.protocol=consumer prefers: uniform or range. If no "
             "member sets it, the coordinator uses the first of group.consumer.assignors."}},
    {consumer, "partition.assignment.strategy", list,
     "org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer.CooperativeStickyAssignor", "",
     {.older = {{{{3, 0}, "KIP-726", "org.apache.kafka.clients.consumer.RangeAssignor"}}},
      .doc = "The assignors that the member supports, in order of preference. Use Kafka's class names or the short "
             "names range, roundrobin, sticky and cooperative-sticky. Rebalancing is cooperative only if "
             "cooperative-sticky is the only assignor in the list."}},
    {consumer, "group.instance.id", string, "null", "non-empty string",
     {.added = {2, 3},
      .doc = "The id that makes the consumer a static member (KIP-345). A static member that restarts within "
             "session.timeout.ms gets its partitions back without a rebalance."}},
    {consumer, "client.rack", string, "", "",
     {.added = {2, 3},
      .doc = "The rack that the consumer reports, for rack-aware assignment (KIP-881) and for fetching from a "
             "follower (KIP-392). The scenario key `rack` only places the machine and does not set it."}},
    {consumer, "share.acknowledgement.mode", string, "implicit", "[implicit, explicit]",
     {.added = {4, 1},
      .doc = "How a share consumer acknowledges records. With implicit, the next poll() or commit accepts all "
             "records of the last poll(). With explicit, the application acknowledges each record."}},
    {consumer, "share.acquire.mode", string, "BATCH_OPTIMIZED", "(case insensitive) [batch_optimized, record_limit]",
     {.added = {4, 2},
      .doc = "How many records a share consumer acquires. With batch_optimized, it gets whole batches and can "
             "exceed max.poll.records. With record_limit, it gets at most max.poll.records."}},
    {group, "consumer.session.timeout.ms", integer32, "45000", "[1,...]",
     {.added = {4, 0}, .member = &ConsumerGroupConfig::session_timeout,
      .doc = "The session timeout of this group's members with group.protocol=consumer. It overrides the broker's "
             "group.consumer.session.timeout.ms."}},
    {group, "consumer.heartbeat.interval.ms", integer32, "5000", "[1,...]",
     {.added = {4, 0}, .member = &ConsumerGroupConfig::heartbeat_interval,
      .doc = "The heartbeat interval of this group's members with group.protocol=consumer. It overrides the "
             "broker's group.consumer.heartbeat.interval.ms."}},
    {group, "consumer.assignment.interval.ms", integer32, "1000", "[0,...]",
     {.added = {4, 3}, .member = &ConsumerGroupConfig::assignment_interval,
      .doc = "The minimum time between two computations of this group's target assignment. It overrides the "
             "broker's group.consumer.assignment.interval.ms."}},
    {group, "share.heartbeat.interval.ms", integer32, "5000", "[1,...]",
     {.added = {4, 0},
      .doc = "The time between two heartbeats of a member of a share group."}},
    {group, "share.session.timeout.ms", integer32, "45000", "[1,...]",
     {.added = {4, 0},
      .doc = "The time without a heartbeat after which the coordinator removes a member from a share group."}},
    {group, "share.assignment.interval.ms", integer32, "1000", "[0,...]",
     {.added = {4, 3},
      .doc = "The minimum time between two runs of a share group's assignor."}},
    {group, "share.record.lock.duration.ms", integer32, "30000", "[1000,...]",
     {.added = {4, 0},
      .doc = "The duration of an acquisition lock. A record that is not acknowledged in this time is redelivered."}},
    {group, "share.delivery.count.limit", integer32, "5", "[2,...]",
     {.added = {4, 3},
      .doc = "The most deliveries of a record. A record that is not accepted at its last delivery is archived."}},
    {group, "share.partition.max.record.locks", integer32, "2000", "[100,...]",
     {.added = {4, 3},
      .doc = "The limit on the records in flight in one partition, counted from the first record that is not "
             "complete."}},
    {group, "share.auto.offset.reset", string, "latest", "[latest, earliest, by_duration:PnDTnHnMn.nS]",
     {.added = {4, 0},
      .doc = "Where a share group starts in a partition for which it has no state: earliest, latest, or by_duration "
             "with an ISO 8601 duration, as in by_duration:PT1H."}},
    {group, "share.isolation.level", string, "read_uncommitted", "[read_committed, read_uncommitted]",
     {.added = {4, 1},
      .doc = "The visibility of transactional records in a share group: read_uncommitted or read_committed."}},
    {group, "share.renew.acknowledge.enable", boolean, "true", "",
     {.added = {4, 3},
      .doc = "Whether the members may renew acquisition locks."}},
};
// clang-format on

}  // namespace client_rows

std::span<const KafkaSetting> modelled_client_settings() { return client_rows::kRows; }

}  // namespace kafkasim
