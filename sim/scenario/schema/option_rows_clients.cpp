// clang-format off
#include "sim/scenario/schema/option_rows.hpp"

namespace kafkasim::sim {

namespace {

using K = ValueKind;

constexpr std::string_view kCommits = "auto sync async sync.record before none";
constexpr std::int64_t kMillion = 1'000'000;

// Descriptions that several rows share.
constexpr std::string_view kSlowRecords =
    "Makes some records take longer to process, without failing. A record is slow if `share`, `keys` or `offsets` "
    "selects it. With only `during`, every record in that interval is slow.";
constexpr std::string_view kSlowTime =
    "The processing time of a slow record. It replaces the usual `process` and is required. With a distribution, each "
    "record gets one value, which applies to all of its attempts.";
constexpr std::string_view kSlowShare = "The share of records that are slow. The same records are slow on every member.";
constexpr std::string_view kSlowKeys = "Records with these keys are slow.";
constexpr std::string_view kSlowOffsets =
    "Records at these offsets are slow. A partition has one offset or a list. It is not allowed with `queue`.";
constexpr std::string_view kSlowInterval =
    "A record is slow only if its processing begins between these two times of the run. This range is an interval, not "
    "a random value.";
constexpr std::string_view kSlowAttempts =
    "A record is slow only this many times, counted over all members and deliveries. Without this key, it is slow at "
    "every attempt.";
constexpr std::string_view kRetryTopic =
    "The name of the retry topic. It is required, and the topic must be listed under `topics`.";
constexpr std::string_view kRetryDelay = "How long a record waits in this retry topic before the next attempt.";

constexpr Option kClientsRows[] = {
    {"producers", K::named, "", "The producer applications."},
    {"producers/*", K::section, "", "One application with one Kafka producer."},
    {"producers/*/topic", K::name, "",
     "The topic to send to. A producer needs one of `topic`, `topics` and `queue`.", "orders"},
    {"producers/*/topics", K::names, "",
     "Several topics to send to. Consecutive records go to the topics in turn.", "[orders, payments]"},
    {"producers/*/queue", K::names, "",
     "Sends to a queue from `queues`, or calls a service from `direct`, instead of using Kafka. With a list, each of "
     "them gets every message. Such a producer needs a `rate` other than `max` or `await`. Its only other keys are "
     "`burst`, `phase`, `count`, `key`, `start` and `stop`.", "jobs"},
    {"producers/*/instances", K::count, "",
     "Runs this many copies of the producer, named NAME/1, NAME/2 and so on. Each copy sends at the full `rate`.",
     "3", "", 1, 10000},
    of_load({"producers/*/rate", K::rate, "",
     "How fast the application calls `send()`: a constant rate, `poisson(RATE)`, `on_off(RATE, ON, OFF)`, `max`, "
     "`await(N)`, or a list of steps. Without a rate, the producer sends only when the timeline tells it to.",
     "2000/s"}),
    {"producers/*/rate/*/for", K::duration, "",
     "The length of this step. It is required. The producer stops sending after the last step.", "10s", "", 1},
    {"producers/*/rate/*/rate", K::free_form, "",
     "The rate during this step. It is required. `FROM..TO` is a linear ramp.",
     "100/s..900/s", "100/s or 100/s..900/s"},
    {"producers/*/on.failure", K::words, "ignore",
     "What the application does when the producer reports that a record has failed. `resend` passes the record to "
     "`send()` again, which can duplicate it. It waits 100 ms first if `send()` failed at once, and it does not resend "
     "a record that is too large or invalid. `stop` sends no more records. A transactional producer cannot use "
     "`resend`.", "resend", "ignore resend stop"},
    {"producers/*/resend.after", K::duration, "",
     "The application waits this long for the result of a record. It then passes the record to `send()` again, while "
     "the producer still tries to deliver the first copy. It repeats this until any copy has a result. Idempotence "
     "does not remove these copies. A transactional producer cannot use it.", "2s", "", 1'000'000},
    {"producers/*/burst", K::count, "1",
     "The number of records that the application sends at once. The bursts are spaced so that the average rate is "
     "still `rate`. It needs a `rate` other than `max` or `await`.", "100", "", 1, kMillion},
    {"producers/*/phase", K::duration, "",
     "Delays each send of an even `rate`, except the first, by this time, modulo the time between two sends. Without "
     "it, the random seed chooses the delay, which is 0 for seed 1 and for fewer than 10 sends a second. With `0s`, "
     "the sends have the same times for every seed.", "0s"},
    {"producers/*/count", K::count, "", "The application stops sending after this many records.", "10000", "", 1},
    {"producers/*/transaction", K::section, "",
     "Makes the application send its records in transactions. It needs `transactional.id` in `config`. A "
     "transactional producer that has a `rate` must have this key."},
    {"producers/*/transaction/every", K::free_form, "",
     "When a transaction ends: after a number of records (`100 records`), or a time after it began (`500ms`). It is "
     "required.", "100 records", "100 records or 500ms"},
    {"producers/*/transaction/abort", K::share, "0%",
     "The share of transactions that the application aborts instead of committing.", "10%"},
    {"producers/*/transaction/hang", K::share, "0%",
     "The share of transactions in which the application hangs before the commit. It blocks for twice "
     "`transaction.timeout.ms` and then aborts.", "1%"},
    {"producers/*/start", K::free_form, "0s",
     "When the producer starts: a time, a range of times, or `manual` for a `start` entry in the "
     "timeline.", "10s", "10s, 5s..10s or manual"},
    {"producers/*/stop", K::duration, "duration",
     "When the application stops sending. The producer stays open and still delivers the records in its buffer.",
     "30s"},
    {"producers/*/value.size", K::size_distribution, "100B", "The size of each record's value.", "1KiB"},
    {"producers/*/payload", K::free_form, "json",
     "What the records contain, which decides how well they compress: `json`, `log`, `random`, or your own compression "
     "factor for large batches, such as `4x`. `json then random at 10s` changes the payload during the run.", "log",
     "json, log, random, 4x or json then random at 10s"},
    {"producers/*/headers", K::free_form, "",
     "The headers of each record, with the size of each value. They count towards all size limits.",
     "{ traceparent: 55B }", "a map from a header's key to a size"},
    {"producers/*/key.size", K::size_distribution, "",
     "The size of each record's key. It has an effect only with `key`. By default a key is as long as its text, so "
     "`k17` has 3 bytes. A constant size cannot make a key shorter than that.", "36B"},
    of_load({"producers/*/key", K::key_model, "none",
     "The keys of the records: `none`, `constant(KEY)`, `sequence(N)`, `uniform(N)`, `zipf(N, S)` or `hot(SHARE, N)`.",
     "uniform(1000)"}),
    {"producers/*/partition", K::partition_choice, "by the partitioner",
     "Bypasses Kafka's default partitioner. A number sends every record to that partition. `round_robin` sends the "
     "records to the partitions in turn. A map such as `{ k0: [0, 1], k1: 2, others: hash }` is a custom partitioner: "
     "a number pins a key, and a list spreads its records in turn.", "round_robin"},
    {"producers/*/schema", K::count, "1",
     "The schema version that the producer writes to topics with `schemas`.", "2", "", 1, 1000},
    {"producers/*/timestamps", K::offset_distribution, "0s",
     "An offset that is added to the timestamp (CreateTime) of each record.", "-2h"},
    {"producers/*/on.queue.full", K::words, "wait",
     "What the application of a librdkafka producer does when produce() returns _QUEUE_FULL. `wait` sends nothing else "
     "and repeats the call as soon as space is free. `fail` counts the record as failed, and `on.failure` applies.",
     "fail", "wait fail"},
    {"producers/*/on.refused", K::words, "wait",
     "What a refused connection to the leader does to the records that wait for it. With `wait`, they keep their "
     "retries, as in the Java client. With `use_retry`, they use a retry, as in sarama, and fail if they have none "
     "left. The producer then connects once in every `retry.backoff.ms`, and this backoff does not grow.",
     "use_retry", "wait use_retry"},
    {"producers/*/client", K::words, "java",
     "The client library to simulate. `config` takes the names and defaults of that "
     "library.", "librdkafka", "java librdkafka"},
    {"producers/*/principal", K::text, "",
     "The user that the producer authenticates as. ACLs and quotas refer to it. The default is the producer's name.",
     "shop"},
    {"producers/*/rack", K::names, "",
     "The rack of the producer's machine, or a list whose racks the instances take in turn. It determines the network "
     "latency, and the target `rack NAME` includes the producer. Without it, the latency is that of the first broker's "
     "rack.", "[a, b, c]"},
    {"producers/*/bootstrap", K::targets, "all brokers",
     "The brokers in the producer's `bootstrap.servers`.", "[broker 2]", "[broker 2]"},
    {"producers/*/config", K::config, "", "Kafka producer settings.", "{ acks: 1, linger.ms: 20 }", "producer"},

    {"consumers", K::named, "",
     "The consumer groups. The name is the `group.id`, unless the entry has `group`."},
    {"consumers/*", K::section, "",
     "One consumer group. Each member is a separate process. The members are named NAME/1, NAME/2 and so on."},
    {"consumers/*/group", K::name, "",
     "The `group.id`, if it is not the entry's name. Entries with the same id are applications in one group, which "
     "divides the partitions among all their members. The output names these members after the group. `random` takes "
     "a new id at each start of the process, and needs a single member.", "shared"},
    {"consumers/*/topics", K::names, "",
     "The topics that the members subscribe to. A group needs one of `topics`, `pattern`, `assign` and `queue`.",
     "[orders]"},
    {"consumers/*/pattern", K::text, "",
     "Subscribes to all topics whose whole name matches this regular expression (as in Java). This includes "
     "topics that are created during the run.", "orders.*"},
    {"consumers/*/assign", K::names, "",
     "Assigns these partitions to every member, as `assign()` does. There is no group membership and no rebalancing.",
     "[orders-0, orders-1]"},
    {"consumers/*/queue", K::name, "",
     "Consumes from a queue in `queues`, or runs the instances of a service in `direct`, instead of using Kafka. The "
     "only other keys of such a group are `members`, `process`, `start`, `stop`, `on.failure`, `slow.records`, "
     "`prefetch`, `confirm`, `from` and `claim`.", "jobs"},
    {"consumers/*/share", K::boolean, "false",
     "Makes the group a share group (KIP-932). Write the group settings (`share.*`) in its `config`. See "
     "docs/features/share-groups.md.", "true"},
    {"consumers/*/acknowledge", K::section, "",
     "Only with `share`. A short form of `on.failure` that selects records by key. Write one of the two keys below. It "
     "needs `share.acknowledgement.mode: explicit`."},
    {"consumers/*/acknowledge/release.keys", K::names, "",
     "The application releases the records with these keys for redelivery.", "[k5]"},
    {"consumers/*/acknowledge/reject.keys", K::names, "",
     "The application rejects the records with these keys.", "[k5]"},
    {"consumers/*/prefetch", K::count, "",
     "Only with `queue`. For RabbitMQ, the most unacknowledged messages per consumer. The default is no limit for a "
     "classic queue and 2000 for a quorum queue. For SQS and Redis, the most messages per receive call. The default "
     "is 1 for SQS (at most 10) and all available messages for Redis.", "10", "", 1, kMillion},
    {"consumers/*/confirm", K::words, "each",
     "Only with `queue`. `each` acknowledges every message after processing it. `together` acknowledges all received "
     "messages after processing the last one.", "together", "each together"},
    {"consumers/*/from", K::words, "start",
     "Only with a Redis stream. The group is created at the `start` of the stream, or at its end so that it reads "
     "only `new` entries.", "new", "start new"},
    {"consumers/*/claim", K::duration, "",
     "Only with a Redis stream. Members claim entries that have been pending for this long "
     "(`XAUTOCLAIM`).", "60s", "", 1},
    {"consumers/*/members", K::free_form, "1",
     "The number of members, from 0 to 1000. To configure members individually, write a map from member number to "
     "overrides. The highest number in the map is then the size of the group. With `queue`, only a number from 1 is "
     "allowed.", "3", "2 or { 1: { rack: a }, 2: { start: 10s } }"},
    of_load({"consumers/*/process", K::duration_distribution, "0s",
     "The time that the application needs to process one record. With `manual` the member has no poll loop and polls "
     "only at `poll` entries in the timeline.", "2ms"}),
    {"consumers/*/process.poll", K::duration_distribution, "0s",
     "Additional processing time for each `poll()` that returns records, such as one database write per batch.", "20ms"},
    {"consumers/*/consume", K::count, "",
     "Only with `client: librdkafka`. The application calls `consume(n)`, which waits until it has this many records "
     "or 100 ms have passed. Without this key, it calls `poll()`, which returns one record.", "500", "", 1, kMillion},
    {"consumers/*/poll.every", K::duration, "0s",
     "The minimum time from the start of one `poll()` to the start of the next.", "1s"},
    {"consumers/*/heartbeats", K::words, "background",
     "With `background`, a thread sends the heartbeats, as in the Java client. With `between_records`, a member sends "
     "them only between two records and inside `poll()`, as KafkaJS does. One slow record can then end its session, "
     "and `max.poll.interval.ms` is only the rebalance timeout. A poll returns all fetched records of one partition, "
     "unless you set `max.poll.records`.",
     "between_records", "background between_records"},
    {"consumers/*/commit", K::words, "auto",
     "How the application commits offsets. `auto` uses `enable.auto.commit=true`. `sync` and `async` call "
     "`commitSync()` or `commitAsync()` after processing the records of each poll. `sync.record` calls `commitSync()` "
     "after each record. `before` calls `commitSync()` before processing (at-most-once). `enable.auto.commit: false` "
     "in `config` changes the default to `none`.", "sync", kCommits},
    {"consumers/*/schema", K::count, "1",
     "The schema version with which the members read topics with `schemas`.", "2", "", 1, 1000},
    {"consumers/*/on.error", K::words, "stop",
     "What the application does when `poll()` throws an exception. `stop` ends the poll loop and closes the "
     "consumer. `retry` polls again. With librdkafka, the loop always continues after `_MAX_POLL_EXCEEDED`.",
     "retry", "stop retry"},
    {"consumers/*/on.commit.error", K::words, "continue",
     "What the application does when `commitSync()` throws an exception, in the poll loop or in a rebalance listener. "
     "`continue` catches it. `close` ends the poll loop and closes the consumer. `crash` kills the process.",
     "close", "continue close crash"},
    {"consumers/*/on.commit.error.restart", K::duration, "",
     "With `on.commit.error: crash` or `close`, the time until the process is restarted. By default it restarts 5 s "
     "after a crash and does not restart after a close.", "10s"},
    {"consumers/*/on.failure", K::section, "",
     "Makes the processing of some records fail, and sets how the application reacts. A record fails if `fail`, "
     "`fail.keys` or `fail.offsets` selects it. Without those three keys, every record fails. With `queue`, only "
     "`fail.keys` (required) and `then` are allowed."},
    {"consumers/*/on.failure/fail", K::share, "",
     "The share of records that fail. The same records fail at every attempt and on every member. `0%` selects "
     "none, so the section describes only the reaction. `unreadable` selects the records that cannot be deserialized "
     "(see `schemas`).", "1%"},
    {"consumers/*/on.failure/fail.keys", K::names, "", "Records with these keys fail.", "[k3, k7]"},
    {"consumers/*/on.failure/fail.offsets", K::free_form, "",
     "Records at these offsets fail. A partition has one offset or a list.",
     "{ orders-0: [37, 40] }", "{ orders-0: 37 }"},
    {"consumers/*/on.failure/fail.during", K::draw, "",
     "Records fail only between these two times of the run, for example during a database outage. This range is an "
     "interval, not a random value.", "10s..40s"},
    {"consumers/*/on.failure/fail.times", K::count, "",
     "A record fails this many times and then succeeds. Without this key, it fails at every attempt. The member keeps "
     "the count in memory, so it starts again after a crash or a redelivery.", "2", "", 1},
    {"consumers/*/on.failure/then", K::free_form, "retry",
     "What the application does with a failed record after its `retries`. `retry` retries it forever and blocks the "
     "records behind it. `skip` drops it. `crash` kills the process. `close` ends the poll loop and closes the "
     "consumer. `dead_letter(TOPIC)` sends it to that dead letter topic. `retry_topics` sends it to the next retry "
     "topic, and is the default if there are retry topics. In a share group, `release` "
     "and `reject` acknowledge the record with that type, and `release` is the default in the explicit "
     "acknowledgement mode. With `queue` the values differ: `reject` or `nack` "
     "requeues the message, `discard` removes it, and `keep` leaves it unacknowledged. The default is then `keep` "
     "for SQS and Redis, and otherwise `reject`. SQS has no `reject`, Redis has only `discard` and `keep`, and a "
     "service has only `reject`.", "dead_letter(orders-dlt)", "dead_letter(orders-dlt)"},
    {"consumers/*/on.failure/retries", K::count, "",
     "The number of blocking retries before `then` applies. It needs a `then` other than `retry`.",
     "3", "", 1, kMillion},
    {"consumers/*/on.failure/backoff", K::duration, "1s", 
     "The wait before each blocking retry. After 100 failures of one record, it is at least 1 ms.", "200ms"},
    {"consumers/*/on.failure/backoff.max", K::duration, "",
     "Enables exponential backoff: the wait doubles after each failure, up to this limit.", "30s"},
    {"consumers/*/on.failure/keep.polling", K::boolean, "false",
     "Keeps the poll loop running during the backoff. The consumer seeks back to the failed record and pauses its "
     "partition. Other partitions continue, and the backoff does not count against `max.poll.interval.ms`. It cannot "
     "be combined with `workers`.", "true"},
    {"consumers/*/on.failure/retry_topics", K::entries, "",
     "A list of retry topics for non-blocking retries. A record moves to the next topic in the list each time it "
     "fails. The group subscribes to these topics automatically. It must use `topics`, not `pattern` or `assign`."},
    {"consumers/*/on.failure/retry_topics/*/topic", K::name, "", kRetryTopic, "orders-retry"},
    {"consumers/*/on.failure/retry_topics/*/delay", K::duration, "0s", kRetryDelay, "10s"},
    {"consumers/*/on.failure/dead_letter", K::name, "",
     "The dead letter topic for records that also fail in the last retry topic. It must be listed under `topics`. "
     "Without this key, those records are skipped. Without retry topics, write `then: dead_letter(TOPIC)` instead.", "orders-dlt"},
    {"consumers/*/on.failure/restart", K::duration, "",
     "With `then: crash` or `then: close`, the time until the process is restarted. By default it restarts 5 s after "
     "a crash and does not restart after a close.", "10s"},
    {"consumers/*/slow.records", K::section, "", kSlowRecords},
    of_load({"consumers/*/slow.records/process", K::duration_distribution, "", kSlowTime, "30s"}),
    {"consumers/*/slow.records/share", K::share, "", kSlowShare, "1%"},
    {"consumers/*/slow.records/keys", K::names, "", kSlowKeys, "[k3, k7]"},
    {"consumers/*/slow.records/offsets", K::free_form, "", kSlowOffsets, "{ orders-0: [37, 40] }", "{ orders-0: 37 }"},
    {"consumers/*/slow.records/during", K::draw, "", kSlowInterval, "10s..40s"},
    {"consumers/*/slow.records/times", K::count, "", kSlowAttempts, "1", "", 1},
    {"consumers/*/workers", K::free_form, "",
     "Processes records on worker threads while the poll loop keeps polling. Write the number of threads, or a map "
     "with the keys below. `commit: sync` and `async` then commit only up to the first unfinished record. `commit: "
     "auto` also commits unfinished records. With `commit: sync.record`, each worker commits the offset after its own "
     "record, although earlier records may be unfinished.",
     "{ threads: 4, order: key }", "4, or { threads: 4, order: key, pause.above: 1000 records }"},
    {"consumers/*/workers/threads", K::count, "",
     "The number of worker threads in each member. It is required.", "4", "", 1, 1000},
    {"consumers/*/workers/order", K::words, "key",
     "`key` gives records with the same key to the same thread, and treats records without a key like `partition`. "
     "`partition` gives each partition to one thread. `none` gives each record to any free "
     "thread.", "partition", "key partition none"},
    {"consumers/*/workers/pause.above", K::free_form, "",
     "Enables backpressure. The consumer pauses its partitions when more than this many records are polled but not yet "
     "processed. It resumes at half that number.",
     "1000 records", "1000 records"},
    {"consumers/*/deduplicate", K::words, "none",
     "Makes the consumer idempotent: it skips records that the group has already processed. The group remembers them "
     "in a database that survives crashes. `id` recognizes a record by an id from its producer, so it also detects "
     "duplicates in the log. `offset` recognizes a record by its partition and offset. With `offset` and `commit: "
     "none`, members also resume from the offsets in that database.", "id", "none id offset"},
    {"consumers/*/on.revoked", K::free_form, "",
     "What the rebalance listener does when partitions are revoked or lost. `commit` calls `commitSync()`. A "
     "duration or a distribution blocks the consumer for that time.", "commit", "commit or 200ms"},
    {"consumers/*/on.lost", K::free_form, "",
     "What the rebalance listener does when partitions are lost, if that differs from `on.revoked`. It takes the same "
     "values.", "0s", "commit or 200ms"},
    {"consumers/*/on.assigned", K::free_form, "",
     "What the rebalance listener does when partitions are assigned. It takes the same values as `on.revoked`. "
     "`commit` also commits the start positions of the new partitions, as a Spring listener container does.",
     "200ms", "commit or 200ms"},
    {"consumers/*/static", K::boolean, "false",
     "Enables static membership (KIP-345). Each member uses its name as its `group.instance.id`.", "true"},
    {"consumers/*/start", K::free_form, "",
     "When the members start: a time, a range of times, or `manual` for a `start` entry in the timeline. By default "
     "each member starts at a random time within the first `heartbeat.interval.ms`. The default is 0s with `assign`, "
     "`queue` or `process: manual`, or if another member has a start time. If `at`, `delay` or `wait` in the timeline "
     "has a range, it is within the first 100 ms.", "10s", "10s, 5s..10s or manual"},
    {"consumers/*/stop", K::duration, "", "When the members shut down gracefully, as with the verb `shutdown`.", "30s"},
    {"consumers/*/client", K::words, "java",
     "The client library to simulate. `config` takes the names and defaults of that "
     "library.", "librdkafka", "java librdkafka"},
    {"consumers/*/principal", K::text, "",
     "The user that the members authenticate as. ACLs and quotas refer to it. The default is the group's name.",
     "shop"},
    {"consumers/*/rack", K::names, "",
     "The rack of the members' machines, or a list whose racks they take in turn, also when they join later. It "
     "determines the network latency, and the target `rack NAME` includes the members. It does not set `client.rack`, "
     "which a consumer needs to fetch from a follower.", "[a, b, c]"},
    {"consumers/*/bootstrap", K::targets, "all brokers",
     "The brokers in the members' `bootstrap.servers`.", "[broker 2]", "[broker 2]"},
    {"consumers/*/config", K::config, "",
     "Kafka consumer settings.", "{ auto.offset.reset: earliest, max.poll.records: 100 }", "consumer"},
    {"consumers/*/members/*", K::section, "", "The overrides for the member with this number."},
    {"consumers/*/members/*/topics", K::names, "",
     "The topics that this member subscribes to, instead of the group's subscription.", "[payments]"},
    {"consumers/*/members/*/pattern", K::text, "",
     "The pattern that this member subscribes to, instead of the group's subscription.", "orders.*"},
    {"consumers/*/members/*/on.revoked", K::free_form, "",
     "Overrides the group's `on.revoked` for this member.", "commit", "commit or 200ms"},
    {"consumers/*/members/*/on.lost", K::free_form, "",
     "Overrides the group's `on.lost` for this member.", "0s", "commit or 200ms"},
    {"consumers/*/members/*/on.assigned", K::free_form, "",
     "Overrides the group's `on.assigned` for this member.", "200ms", "commit or 200ms"},
    {"consumers/*/members/*/static", K::boolean, "", "Overrides the group's `static` for this member.", "true"},
    {"consumers/*/members/*/process", K::duration_distribution, "",
     "Overrides the group's `process` for this member.", "50ms"},
    {"consumers/*/members/*/process.poll", K::duration_distribution, "",
     "Overrides the group's `process.poll` for this member.", "20ms"},
    {"consumers/*/members/*/consume", K::count, "", "Overrides the group's `consume` for this member.", "500", "", 1,
     kMillion},
    {"consumers/*/members/*/poll.every", K::duration, "", "Overrides the group's `poll.every` for this member.", "1s"},
    {"consumers/*/members/*/commit", K::words, "",
     "Overrides the group's `commit` for this member.", "async", kCommits},
    {"consumers/*/members/*/start", K::free_form, "",
     "Overrides the group's `start` for this member.", "10s", "10s, 5s..10s or manual"},
    {"consumers/*/members/*/stop", K::duration, "", "Overrides the group's `stop` for this member.", "30s"},
    {"consumers/*/members/*/rack", K::text, "", "Overrides the group's `rack` for this member.", "b"},
    {"consumers/*/members/*/config", K::config, "",
     "Kafka consumer settings for this member. They override the group's `config`.",
     "{ client.rack: b }", "consumer"},

    {"pipelines", K::named, "", "Applications that consume, process and produce."},
    {"pipelines/*", K::section, "",
     "One pipeline. It writes one output record for each input record, with the same key and the same value size."},
    {"pipelines/*/from", K::names, "", "The input topics. This key is required.", "[orders]"},
    {"pipelines/*/to", K::name, "",
     "The output topic. It is required and must not be one of the input topics.", "invoices"},
    {"pipelines/*/group", K::name, "",
     "The pipeline's consumer group. Several pipelines, and a group under `consumers`, can share one group. The "
     "default is NAME-group.", "invoicing"},
    {"pipelines/*/instances", K::count, "",
     "Runs this many processes, named NAME/1, NAME/2 and so on.", "3", "", 1, 1000},
    {"pipelines/*/delivery", K::words, "at_least_once",
     "`at_least_once` waits until the output is acknowledged and then commits the offsets. `at_most_once` commits the "
     "offsets before processing. `transactional` commits output and offsets in one transaction, and reads with "
     "`isolation.level=read_committed` by default. `exactly_once_v2` is an alias of "
     "`transactional`.", "transactional", "at_least_once at_most_once transactional exactly_once_v2"},
    {"pipelines/*/transaction", K::section, "",
     "The size of the transactions, with `delivery: transactional`. By default a transaction is committed after 100 "
     "ms."},
    {"pipelines/*/transaction/every", K::free_form, "",
     "When a transaction is committed: after a number of records (`100 records`), or a time after it began "
     "(`500ms`). It is required.", "500ms", "100 records or 500ms"},
    {"pipelines/*/on.abort", K::words, "seek",
     "What the pipeline does after an aborted transaction, with `delivery: transactional`. `seek` returns to the "
     "committed offsets and processes the records again. `go_on` continues from the current position, so the aborted "
     "records get no output.", "go_on", "seek go_on"},
    {"pipelines/*/deduplicate", K::words, "none",
     "Skips input records that the group has already processed, as `deduplicate` does for consumers. A skipped record "
     "gets no output.",
     "id", "none id offset"},
    {"pipelines/*/state.store", K::section, "",
     "Gives the pipeline a state store that counts the records of each key, as in Kafka Streams."},
    {"pipelines/*/state.store/changelog", K::name, "",
     "The changelog topic. The default is the pipeline's name followed by `-changelog`. Unless `topics` declares it, "
     "it is a compacted topic with as many partitions as the input.", "counts"},
    {"pipelines/*/state.store/value.size", K::size, "100", "The size of the value of a changelog record.", "1KB"},
    {"pipelines/*/state.store/restore.process", K::duration, "10us",
     "The time to write one changelog record to the store during a restore. The default is an estimate.", "50us"},
    {"pipelines/*/state.store/persistent", K::boolean, "true",
     "Whether the store and its checkpoint survive the process. Write `false` for an in-memory store, or for a "
     "container without a persistent volume.", "false"},
    {"pipelines/*/state.store/num.standby.replicas", K::count, "0",
     "The number of other instances that keep a replica of each store up to date. It must be 0, or at least "
     "`instances` minus 1.", "1"},
    of_load({"pipelines/*/process", K::duration_distribution, "0s",
     "The time that the application needs to process one record.", "2ms"}),
    {"pipelines/*/slow.records", K::section, "", kSlowRecords},
    of_load({"pipelines/*/slow.records/process", K::duration_distribution, "", kSlowTime, "30s"}),
    {"pipelines/*/slow.records/share", K::share, "", kSlowShare, "1%"},
    {"pipelines/*/slow.records/keys", K::names, "", kSlowKeys, "[k3, k7]"},
    {"pipelines/*/slow.records/offsets", K::free_form, "", kSlowOffsets, "{ orders-0: [37, 40] }", "{ orders-0: 37 }"},
    {"pipelines/*/slow.records/during", K::draw, "", kSlowInterval, "10s..40s"},
    {"pipelines/*/slow.records/times", K::count, "", kSlowAttempts, "1", "", 1},
    {"pipelines/*/start", K::free_form, "",
     "When the instances start: a time, a range of times, or `manual`. The default is the same as for consumers.",
     "10s", "10s, 5s..10s or manual"},
    {"pipelines/*/client", K::words, "java", "The client library of the pipeline's consumer and producer.",
     "librdkafka", "java librdkafka"},
    {"pipelines/*/principal", K::text, "",
     "The user that the instances authenticate as. ACLs and quotas refer to it. The default is the pipeline's name.",
     "shop"},
    {"pipelines/*/rack", K::names, "",
     "The rack of the instances' machines, or a list whose racks they take in turn.", "[a, b, c]"},
    {"pipelines/*/payload", K::free_form, "json", "What the output records contain, as for a producer.", "log",
     "json, log, random, 4x or json then random at 10s"},
    {"pipelines/*/headers", K::free_form, "", "The headers that the pipeline adds to those of each input record.",
     "{ traceparent: 55B }", "a map from a header's key to a size"},
    {"pipelines/*/config", K::config, "",
     "Kafka settings for the pipeline's consumer and producer. Each setting applies to the clients that have a "
     "setting of that name.", "{ request.timeout.ms: 10000 }", "consumer"},
    {"pipelines/*/consumer.config", K::config, "",
     "Kafka settings for the pipeline's consumer. They override `config`.",
     "{ auto.offset.reset: earliest }", "consumer"},
    {"pipelines/*/producer.config", K::config, "",
     "Kafka settings for the pipeline's producer. They override `config`. With `delivery: transactional`, the "
     "default `transactional.id` is the pipeline's name. Several instances append -1, -2 and so on to the id.",
     "{ linger.ms: 20 }", "producer"},
};

}  // namespace

std::span<const Option> client_options() { return kClientsRows; }

}  // namespace kafkasim::sim
