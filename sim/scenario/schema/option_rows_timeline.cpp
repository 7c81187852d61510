// clang-format off
#include "sim/scenario/schema/option_rows.hpp"

namespace kafkasim::sim {

namespace {

using K = ValueKind;

constexpr std::string_view kCommon = "common";

// Descriptions that several rows share.
constexpr std::string_view kForStop =
    "Starts the process again after this time. A broker or the controller then needs the time `cluster.host.start` "
    "to come up. Without `for`, the process stays down.";
constexpr std::string_view kNoResult = "The result that the entry must have. It is `ok` when the entry completes.";
constexpr std::string_view kNewConfig =
    "Kafka settings to change at this start. They also apply to later starts. The targets must be of one kind: "
    "brokers and the controller, producers, or consumers. A producer's `transactional.id` cannot change.";
constexpr std::string_view kGets = "The result that the call must have: `ok`, an exception name or an error code.";
constexpr std::string_view kForLinks =
    "Restores the links after this time. Without `for`, the fault lasts until a `heal`.";
constexpr std::string_view kDirection =
    "The packets that are affected: those that the targets send (`out`), those that they receive (`in`), or `both`.";
constexpr std::string_view kSenders = "Affects only messages that these machines send.";
constexpr std::string_view kReceivers = "Affects only messages that are sent to these machines.";
constexpr std::string_view kDir =
    "The log directory: its number, starting at 1, a partition that it holds, or `all`.";
constexpr std::string_view kForDisk =
    "Repairs the disk after this time. An offline directory stays offline until the broker restarts, and a halted "
    "broker needs a `start`.";
constexpr std::string_view kSendTopic = "The topic to send to. The default is the producer's topic.";
constexpr std::string_view kSendPartition =
    "The partition to send to. By default the producer chooses it as for its other records.";
constexpr std::string_view kSendWait =
    "If true, the entry is complete when all its records are acknowledged or have failed. If false, it is complete "
    "immediately.";

constexpr Option kTimelineRows[] = {
    {"timeline", K::entries, "", "The faults and actions of the scenario: a list of entries. Each entry has one verb."},
    {"timeline/*/id", K::name, "",
     "A name for the entry. Other entries, variants, expectations and `--set` use it to refer to the entry.",
     "kill", kCommon},
    {"timeline/*/at", K::draw, "",
     "Runs the entry at this time, counted from the start of the run. With a range, the random seed selects the time.",
     "10s", kCommon},
    {"timeline/*/when", K::condition, "",
     "Runs the entry once, as soon as this condition is true. A scenario without a `duration` waits one hour for each "
     "such condition, beyond the times that its timeline names. Then it ends without the entry.", "lag(billing) > 1000", kCommon},
    {"timeline/*/lasting", K::duration, "0s",
     "With `when`. The condition must stay true for this long before the entry runs.", "5s", kCommon},
    {"timeline/*/every", K::free_form, "",
     "Repeats the entry. The form is `PERIOD from TIME until TIME`. Without `from`, the entry first runs at 0s. "
     "Without `until`, it repeats until the traffic ends.", "20s from 10s until 50s", kCommon},
    {"timeline/*/after", K::name, "",
     "Runs the entry when the entry with this id takes effect, plus `delay`. It does not wait for the end of that "
     "entry's `for`.", "kill", kCommon},
    {"timeline/*/delay", K::draw, "0s", "With `after`. The time between the other entry and this one.", "5s", kCommon},

    {"timeline/*/crash", K::targets, "",
     "Kills a process, like `kill -9`. The machine keeps running, so a broker's page cache survives and no log data "
     "is lost. Peers see their connections reset.", "{ at: 10s, crash: leader of orders-0, for: 8s }"},
    {"timeline/*/crash/for", K::draw, "", kForStop, "8s"},
    {"timeline/*/power_loss", K::targets, "",
     "Turns off a machine. A broker loses all log data that is not on its disk yet. Peers get no connection reset, "
     "so they must wait for a timeout.", "{ at: 10s, power_loss: broker 1, for: 20s }"},
    {"timeline/*/power_loss/for", K::draw, "", kForStop, "20s"},
    {"timeline/*/shutdown", K::targets, "",
     "Stops a process gracefully, like SIGTERM. A broker does a controlled shutdown. A producer calls `close()`. A "
     "consumer processes the records of its last poll, commits according to its `commit` key, and closes. The entry "
     "is complete when the process has exited.", "{ at: 10s, shutdown: broker 2, for: 20s }"},
    {"timeline/*/shutdown/for", K::draw, "",
     "Starts the process again this long after the shutdown began, or when it has exited if that is later. Without "
     "`for`, the process stays down.", "20s"},
    {"timeline/*/shutdown/gets", K::text, "", kNoResult, "ok"},
    {"timeline/*/start", K::targets, "",
     "Starts a process that is down, or a client with `start: manual`. A broker or the controller needs the time "
     "`cluster.host.start` to come up. The entry has no effect on a running process.",
     "[{ id: kill, at: 10s, crash: leader of orders-0 }, { at: 30s, start: kill }]"},
    {"timeline/*/start/config", K::free_form, "", kNewConfig, "{ num.io.threads: 1 }", "{ num.io.threads: 1 }"},
    {"timeline/*/start/gets", K::text, "", kNoResult, "ok"},
    {"timeline/*/restart", K::targets, "",
     "Shuts processes down gracefully and starts them again. All targets restart at the same time, unless "
     "`one_by_one` is true.",
     "{ at: 10s, restart: all brokers, one_by_one: true, next.when: under_replicated() == 0 }"},
    {"timeline/*/restart/down", K::draw, "0s", "The time between the exit of a process and its start.", "5s"},
    {"timeline/*/restart/config", K::free_form, "", kNewConfig, "{ num.io.threads: 1 }", "{ num.io.threads: 1 }"},
    {"timeline/*/restart/one_by_one", K::boolean, "false",
     "Does a rolling restart. Each target is stopped after the process of the previous one has started again. This "
     "does not wait for replicas to rejoin the ISR, so use `next.when` for that. The entry is complete after the "
     "last target.", "true"},
    {"timeline/*/restart/between", K::draw, "0s",
     "With `one_by_one`. An additional wait before the next target is stopped. It begins when `next.when` is true.",
     "10s"},
    {"timeline/*/restart/next.when", K::condition, "",
     "With `one_by_one`. After each target has started, the rolling restart waits until this condition is true.",
     "under_replicated() == 0"},
    {"timeline/*/elect", K::names, "",
     "Requests a leader election, like `kafka-leader-election.sh`. The value is a partition, a topic, or a list of "
     "them.", "{ at: 10s, elect: orders, type: preferred }"},
    {"timeline/*/elect/type", K::words, "preferred",
     "`preferred` moves the leadership to the first replica of the assignment, if that replica is in sync. `unclean` "
     "elects a live replica for a partition without a leader, even if it is not in sync. That can lose acknowledged "
     "records.", "unclean", "preferred unclean"},
    {"timeline/*/elect/gets", K::text, "", kGets, "ELECTION_NOT_NEEDED"},
    {"timeline/*/create_topic", K::name, "",
     "Creates a topic with this name. Clients in the scenario can refer to the topic before it exists.",
     "{ at: 10s, create_topic: refunds, partitions: 6 }"},
    {"timeline/*/create_topic/partitions", K::count, "1",
     "The number of partitions. The broker setting `num.partitions` changes the default.", "6", "", 1, 10000},
    {"timeline/*/create_topic/replication.factor", K::count, "3, or the number of brokers",
     "The number of replicas of each partition. The broker setting `default.replication.factor` changes the default.",
     "2", "", 1, 100},
    {"timeline/*/create_topic/assignment", K::free_form, "",
     "One list of broker ids for each partition, with the preferred leader first. It replaces `partitions` and "
     "`replication.factor`.", "[[1, 2, 3], [2, 3, 1]]", "[[1, 2, 3], [2, 3, 1]]"},
    {"timeline/*/create_topic/config", K::config, "", "Kafka topic settings.", "{ cleanup.policy: compact }", "topic"},
    {"timeline/*/create_topic/gets", K::text, "", kGets, "TOPIC_ALREADY_EXISTS"},
    {"timeline/*/add_partitions", K::name, "",
     "Increases the number of partitions of this topic.", "{ at: 10s, add_partitions: orders, to: 6 }"},
    {"timeline/*/add_partitions/to", K::count, "",
     "The new total number of partitions. It is required.", "6", "", 1, 10000},
    {"timeline/*/add_partitions/assignment", K::free_form, "",
     "One list of broker ids for each new partition, with the preferred leader first.", "[[1, 2, 3]]", "[[1, 2, 3]]"},
    {"timeline/*/add_partitions/gets", K::text, "", kGets, "INVALID_PARTITIONS"},
    {"timeline/*/alter_config", K::text, "",
     "Changes settings without a restart, like `kafka-configs.sh --alter`. The value is a topic, `broker N` or `all "
     "brokers`.", "{ at: 10s, alter_config: orders, set: { min.insync.replicas: 3 } }"},
    {"timeline/*/alter_config/set", K::config, "",
     "The new topic settings or dynamic broker settings. This key is required. To change other broker settings, use "
     "`restart` with `config`.", "{ retention.ms: 60000 }", "altered"},
    {"timeline/*/alter_config/gets", K::text, "", kGets, "INVALID_CONFIG"},
    {"timeline/*/reassign", K::names, "",
     "Moves replicas to other brokers, like `kafka-reassign-partitions.sh`. The value is a partition, a topic, or a "
     "list of them. The new replicas catch up before the old ones are removed. The entry is complete when the "
     "controller has accepted the request.", "{ at: 10s, reassign: orders-0, to: [2, 3, 4] }"},
    {"timeline/*/reassign/to", K::free_form, "",
     "The broker ids of the new replicas, with the preferred leader first. The entry needs either `to` or `cancel`.",
     "[2, 3, 4]", "[2, 3, 1]"},
    {"timeline/*/reassign/cancel", K::boolean, "false", "Cancels a reassignment that is in progress.", "true"},
    {"timeline/*/reassign/gets", K::text, "", kGets, "ok"},
    {"timeline/*/delete_records", K::names, "",
     "Advances the log start offset, like `kafka-delete-records.sh`. The value is a partition, a topic, or a list of "
     "them.", "{ at: 10s, delete_records: orders-0, before: 100 }"},
    {"timeline/*/delete_records/before", K::free_form, "",
     "The first offset to keep, or `end` for the high watermark. It is required.", "100", "100"},
    {"timeline/*/delete_records/gets", K::text, "", kGets, "OFFSET_OUT_OF_RANGE"},
    {"timeline/*/reset_offsets", K::name, "",
     "Sets the committed offsets of this group, like `kafka-consumer-groups.sh --reset-offsets`. The request fails "
     "if the group has members.",
     "[{ at: 10s, shutdown: billing }, { reset_offsets: billing, to: beginning }, { start: billing }]"},
    {"timeline/*/reset_offsets/offsets", K::free_form, "",
     "A map from partition to new offset. The entry needs either `offsets` or `to`.",
     "{ orders-0: 20 }", "{ orders-0: 20 }"},
    {"timeline/*/reset_offsets/to", K::free_form, "",
     "The new position in every partition: an offset, `beginning`, `end` or `timestamp TIME`. TIME with a sign is "
     "relative to now. TIME without a sign is counted from the start of the run.", "timestamp -5s", "timestamp -1h"},
    {"timeline/*/reset_offsets/topics", K::names, "",
     "With `to`. The topics or partitions to reset. The default is all topics of the group.", "[orders-0]"},
    {"timeline/*/reset_offsets/gets", K::text, "", kGets, "UNKNOWN_MEMBER_ID"},
    {"timeline/*/delete_group", K::name, "",
     "Deletes this group and its committed offsets, like `kafka-consumer-groups.sh --delete`. The request fails if "
     "the group has members.", "[{ at: 10s, shutdown: billing }, { delete_group: billing }]"},
    {"timeline/*/delete_group/gets", K::text, "", kGets, "NON_EMPTY_GROUP"},
    {"timeline/*/fence", K::targets, "",
     "Fences the `transactional.id` of a producer, like `Admin.fenceProducers()`. The coordinator aborts the open "
     "transaction and bumps the producer epoch. This also works if the producer has crashed.",
     "{ at: 10s, fence: ledger }"},
    {"timeline/*/fence/gets", K::text, "", kGets, "ok"},
    {"timeline/*/abort_transaction", K::text, "",
     "Writes an abort marker for the oldest open transaction in this partition, like `kafka-transactions.sh abort`. "
     "The transaction coordinator is not informed. If the partition has no open transaction, the entries that wait "
     "for this one never run.",
     "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { abort_transaction: payments-0 }]"},
    {"timeline/*/abort_transaction/offset", K::count, "",
     "Selects the open transaction that starts at this offset, instead of the oldest one.", "120", "", 0},
    {"timeline/*/abort_transaction/gets", K::text, "", kGets, "ok"},
    {"timeline/*/freeze", K::targets, "",
     "Pauses all threads of a process, like SIGSTOP or a long garbage collection pause. Its connections stay open "
     "and it loses no data. When it resumes, it continues with its old view of the cluster.",
     "{ at: 10s, freeze: leader of orders-0, for: 15s }"},
    {"timeline/*/freeze/for", K::draw, "",
     "Resumes the process after this time. Without `for`, it stays paused until a `thaw`.", "15s"},
    {"timeline/*/thaw", K::targets, "",
     "Resumes a process that `freeze` has paused.", "[{ at: 10s, freeze: broker 2 }, { at: 25s, thaw: broker 2 }]"},
    {"timeline/*/isolate", K::targets, "",
     "Drops all packets between the targets and every other machine, including the controller and the clients. The "
     "targets can still reach each other.", "{ at: 10s, isolate: leader of orders-0, except: clients, for: 20s }"},
    {"timeline/*/isolate/except", K::words, "",
     "With `clients`, producers and consumers can still reach the targets.", "clients", "clients"},
    {"timeline/*/isolate/for", K::draw, "", kForLinks, "20s"},
    {"timeline/*/cut", K::targets, "",
     "Drops all packets between the targets and the machines in `from`. All other links keep working.",
     "{ at: 10s, cut: leader of orders-0, from: controller, for: 20s }"},
    {"timeline/*/cut/from", K::targets, "",
     "The machines on the other side. This key is required.", "followers of orders-0"},
    {"timeline/*/cut/direction", K::words, "both", kDirection, "out", "both out in"},
    {"timeline/*/cut/for", K::draw, "", kForLinks, "20s"},
    {"timeline/*/partition", K::free_form, "",
     "Creates a network partition. The value is a list of two or more groups, and each group is a list of targets. "
     "Packets between different groups are dropped. A machine in two groups reaches both. A machine in no group, "
     "such as the controller or a client, reaches every machine. Add `others` to one group to include all remaining "
     "machines.",
     "{ at: 10s, partition: [[leader of orders-0], [others]], for: 20s }", "[[broker 1], [broker 2, broker 3]]"},
    {"timeline/*/partition/for", K::draw, "", kForLinks, "20s"},
    {"timeline/*/degrade", K::targets, "",
     "Makes the network links of the targets slow or lossy. The entry needs at least one of `latency`, `jitter`, "
     "`loss` and `bandwidth`. The effects of several entries add up.",
     "{ at: 10s, degrade: broker 2, latency: 50ms, loss: 1%, for: 20s }"},
    {"timeline/*/degrade/to", K::targets, "",
     "Degrades only the links to these machines. The default is all links of the targets.", "broker 3"},
    {"timeline/*/degrade/latency", K::offset_distribution, "",
     "The latency to add in each affected direction. It cannot be negative.", "50ms"},
    {"timeline/*/degrade/jitter", K::duration_distribution, "",
     "A random delay to add to each message. A plain duration means a uniform distribution from 0 to that duration.",
     "10ms"},
    {"timeline/*/degrade/loss", K::share, "",
     "The share of TCP segments that are lost. TCP retransmits them, so applications see delays and no missing data.",
     "1%"},
    {"timeline/*/degrade/bandwidth", K::bandwidth, "",
     "A bandwidth limit for each direction. With `to`, it applies to each link. Without `to`, all links of a target "
     "share it.", "10Mbit/s", "", 1},
    {"timeline/*/degrade/direction", K::words, "both", kDirection, "out", "both out in"},
    {"timeline/*/degrade/for", K::draw, "", kForLinks, "20s"},
    {"timeline/*/hold", K::free_form, "",
     "Holds back messages of one type until they are released, including those already in flight. The value is the "
     "name of a Kafka API, followed by `request` or `response`. Other messages are still delivered.",
     "{ at: 10s, hold: Fetch request, from: followers of orders-0, for: 5s }", "Fetch request"},
    {"timeline/*/hold/from", K::targets, "", kSenders, "broker 2"},
    {"timeline/*/hold/to", K::targets, "", kReceivers, "broker 1"},
    {"timeline/*/hold/count", K::count, "",
     "Holds only the first messages, up to this number.", "1", "", 1, 1'000'000'000},
    {"timeline/*/hold/for", K::draw, "",
     "Releases the messages after this time. Without `for`, they are held until a `release`.", "5s"},
    {"timeline/*/release", K::name, "",
     "Ends the `hold` entry with this id and delivers the held messages in their original order.",
     "[{ id: late, at: 10s, hold: Produce response, to: checkout }, { at: 15s, release: late }]"},
    {"timeline/*/drop", K::free_form, "",
     "Discards messages of one type. Each discarded message also resets its connection at both ends. The value has "
     "the same form as for `hold`.", "{ at: 10s, drop: Produce response, to: checkout, count: 1 }", "Produce response"},
    {"timeline/*/drop/from", K::targets, "", kSenders, "broker 1"},
    {"timeline/*/drop/to", K::targets, "", kReceivers, "checkout"},
    {"timeline/*/drop/count", K::count, "",
     "Discards only the first messages, up to this number.", "1", "", 1, 1'000'000'000},
    {"timeline/*/drop/for", K::draw, "", "Stops discarding messages after this time.", "5s"},
    {"timeline/*/heal", K::name, "",
     "Ends network faults: `isolate`, `cut`, `partition`, `degrade`, `hold` and `drop`. The value is `all` or the id "
     "of one such entry.", "[{ at: 10s, isolate: broker 1 }, { at: 30s, heal: all }]"},
    {"timeline/*/undo", K::name, "",
     "Ends the effect of the entry with this id, as the end of its `for` would. It works for every verb that has "
     "`for`, except `sleep`.", "[{ id: kill, at: 10s, crash: broker 1 }, { when: fenced(broker 1), undo: kill }]"},
    {"timeline/*/slow_disk", K::targets, "",
     "Slows down the disk of a broker. The broker sees no error. The entry needs `by`, `fsync` or both.",
     "{ at: 10s, slow_disk: broker 2, by: 100x, for: 20s }"},
    {"timeline/*/slow_disk/by", K::free_form, "",
     "The factor by which appends, disk reads and flushes take longer, from `1x` to `10000x`.", "100x", "10x"},
    {"timeline/*/slow_disk/fsync", K::added_duration, "0s", "The time to add to each fsync.", "+200ms"},
    {"timeline/*/slow_disk/dir", K::free_form, "all", kDir, "orders-0", "2 or orders-0"},
    {"timeline/*/slow_disk/for", K::draw, "", "Restores the speed of the disk after this time.", "20s"},
    {"timeline/*/fill_disk", K::targets, "",
     "Fills the disk of a broker, so that every write fails. The log directory goes offline at the next write. If it "
     "is the broker's first directory, the broker halts.", "{ at: 10s, fill_disk: broker 2, for: 20s }"},
    {"timeline/*/fill_disk/dir", K::free_form, "all", kDir, "2", "2 or orders-0"},
    {"timeline/*/fill_disk/for", K::draw, "", kForDisk, "20s"},
    {"timeline/*/fail_disk", K::targets, "",
     "Breaks the disk of a broker. The effect is the same as that of `fill_disk`, and the data on the disk is kept.",
     "{ at: 10s, fail_disk: broker 2, dir: 2 }"},
    {"timeline/*/fail_disk/dir", K::free_form, "all", kDir, "2", "2 or orders-0"},
    {"timeline/*/fail_disk/for", K::draw, "", kForDisk, "20s"},
    {"timeline/*/lose_data", K::targets, "",
     "Deletes log data from the disk of a broker. The broker must be down, or the run fails. The entry needs "
     "`partitions`, `to` or `all`.", "[{ at: 10s, crash: broker 2, for: 15s }, { lose_data: broker 2, all: true }]"},
    {"timeline/*/lose_data/partitions", K::names, "",
     "The partitions that lose data. The default is all partitions on the broker.", "[orders-0]"},
    {"timeline/*/lose_data/to", K::count, "",
     "Truncates the logs to this offset. Records with lower offsets are kept. Without `to`, the partitions lose all "
     "their records.", "100", "", 0},
    {"timeline/*/lose_data/all", K::boolean, "false",
     "Replaces the disk with an empty one. The broker also loses its copy of the metadata log. It cannot be combined "
     "with `partitions` or `to`.", "true"},
    {"timeline/*/lose_data/marker", K::words, "",
     "With `clean`, the broker keeps the clean shutdown marker of an earlier `shutdown`, so the controller cannot "
     "tell that data is missing. By default the marker is deleted too.", "clean", "clean"},
    {"timeline/*/clock", K::targets, "",
     "Makes the wall clock of a machine wrong. This affects record timestamps and time-based retention. Timeouts use "
     "a monotonic clock and are not affected. The entry needs `by`, `drift` or both.",
     "{ at: 10s, clock: checkout, by: -2h }"},
    {"timeline/*/clock/by", K::added_duration, "0s",
     "The offset of the clock. A positive value sets it ahead, and a negative value sets it back.",
     "+5min", "", -86'400'000'000'000'000, 86'400'000'000'000'000},
    {"timeline/*/clock/drift", K::free_form, "0ppm",
     "How much too fast the clock runs, from `-500000ppm` to `1000000ppm`. A negative value makes it run slow.",
     "100ppm", "100ppm"},
    {"timeline/*/clock/for", K::draw, "", "Corrects the clock after this time.", "20s"},
    {"timeline/*/slow", K::targets, "",
     "Changes the processing time of a consumer group, a member or a pipeline.",
     "{ at: 10s, slow: billing/1, process: 50ms, for: 20s }"},
    {"timeline/*/slow/process", K::duration_distribution, "",
     "The new time to process one record. It is required.", "50ms"},
    {"timeline/*/slow/for", K::draw, "", "Restores the previous processing time after this time.", "20s"},
    {"timeline/*/sleep", K::targets, "",
     "Blocks the application thread of a consumer once, before its next `poll()`. The heartbeat thread keeps "
     "running. Use it to exceed `max.poll.interval.ms`.", "{ at: 10s, sleep: billing/1, for: 20s }"},
    {"timeline/*/sleep/for", K::draw, "",
     "How long the thread is blocked. It is required.", "20s"},
    {"timeline/*/rate", K::targets, "",
     "Changes the send rate of a producer. A producer that restarts returns to the rate in its definition.",
     "{ at: 10s, rate: checkout, to: 5000/s, for: 10s }"},
    {"timeline/*/rate/to", K::rate, "",
     "The new rate. It is required.", "5000/s"},
    {"timeline/*/rate/for", K::draw, "", "Restores the previous rate after this time.", "10s"},
    {"timeline/*/join", K::names, "",
     "Adds new members to a consumer group, or to each group in a list. They get the next free member numbers and "
     "the group's settings. Overrides are allowed only with a single group.", "{ at: 10s, join: billing, members: 2 }"},
    {"timeline/*/join/members", K::count, "1", "The number of members to add.", "2", "", 1, 1000},
    {"timeline/*/join/topics", K::names, "",
     "The topics that the new members subscribe to, instead of the group's subscription.", "[payments]"},
    {"timeline/*/join/pattern", K::text, "",
     "The pattern that the new members subscribe to, instead of the group's subscription.", "orders.*"},
    {"timeline/*/join/on.revoked", K::free_form, "",
     "Overrides the group's `on.revoked` for the new members.", "commit", "commit or 200ms"},
    {"timeline/*/join/on.assigned", K::free_form, "",
     "Overrides the group's `on.assigned` for the new members.", "200ms", "commit or 200ms"},
    {"timeline/*/join/static", K::boolean, "", "Overrides the group's `static` for the new members.", "true"},
    {"timeline/*/join/process", K::duration_distribution, "",
     "Overrides the group's `process` for the new members.", "50ms"},
    {"timeline/*/join/process.poll", K::duration_distribution, "",
     "Overrides the group's `process.poll` for the new members.", "20ms"},
    {"timeline/*/join/poll.every", K::duration, "", "Overrides the group's `poll.every` for the new members.", "1s"},
    {"timeline/*/join/commit", K::words, "",
     "Overrides the group's `commit` for the new members.", "async", "auto sync async sync.record before none"},
    {"timeline/*/join/rack", K::text, "", "Overrides the group's `rack` for the new members.", "b"},
    {"timeline/*/join/config", K::config, "",
     "Kafka consumer settings for the new members. Each one overrides the same setting in the group's `config`.",
     "{ max.poll.records: 100 }", "consumer"},
    {"timeline/*/join/gets", K::text, "", kNoResult, "ok"},
    {"timeline/*/leave", K::targets, "",
     "Closes a consumer gracefully, as `shutdown` does. Unlike `shutdown`, the entry is complete immediately.",
     "{ at: 10s, leave: billing/2 }"},
    {"timeline/*/leave/gets", K::text, "", kNoResult, "ok"},
    {"timeline/*/send", K::targets, "",
     "Makes a producer send records now, in addition to its `rate`. The entry needs exactly one of `records`, "
     "`values` and `batches`.", "{ at: 10s, send: checkout, records: 100, gets: ok }"},
    {"timeline/*/send/records", K::count, "",
     "The number of records to generate. The producer batches them as usual.", "100", "", 1, 1'000'000'000},
    {"timeline/*/send/values", K::names, "",
     "The values of the records. Each record is sent in its own batch.", "[a, b, c]"},
    {"timeline/*/send/batches", K::free_form, "",
     "A list of batches, each of which is a list of records. A record is `[key, value]` or `[key, value, "
     "timestamp]`. The value `null` makes it a tombstone. A timestamp with a sign is relative to now. A timestamp "
     "without a sign is counted from the start of the run.",
     "[[[k0, v0], [k1, v1, -5s]], [[k0, null]]]", "[[[k0, v0], [k1, v1, -5s]], [[k0, null]]]"},
    {"timeline/*/send/topic", K::name, "", kSendTopic, "payments"},
    {"timeline/*/send/partition", K::count, "", kSendPartition, "0", "", 0, 1'000'000},
    {"timeline/*/send/transaction", K::words, "",
     "Sends the records in a new transaction, and then commits or aborts it. The producer needs a `transactional.id`.",
     "commit", "commit abort"},
    {"timeline/*/send/wait", K::boolean, "true", kSendWait, "false"},
    {"timeline/*/send/gets", K::text, "", kGets, "TimeoutException"},
    {"timeline/*/resend", K::targets, "",
     "Makes the application pass earlier records to `send()` again. They get new sequence numbers, so the idempotent "
     "producer does not prevent these duplicates.", "{ at: 10s, resend: checkout, records: [0, 1] }"},
    {"timeline/*/resend/records", K::free_form, "",
     "The numbers of the records. The producer's first record has the number 0. This key is required. The run fails "
     "if one of the records has not been sent yet.", "[0, 1]", "[0, 1]"},
    {"timeline/*/resend/topic", K::name, "", kSendTopic, "payments"},
    {"timeline/*/resend/partition", K::count, "", kSendPartition, "0", "", 0, 1'000'000},
    {"timeline/*/resend/wait", K::boolean, "true", kSendWait, "false"},
    {"timeline/*/resend/gets", K::text, "", kGets, "ok"},
    {"timeline/*/flush", K::targets, "",
     "Calls `flush()` on a producer. The call blocks until all earlier records are acknowledged or have failed.",
     "{ at: 10s, flush: checkout }"},
    {"timeline/*/flush/gets", K::text, "", kGets, "ok"},
    {"timeline/*/poll", K::targets, "",
     "Calls `poll()` once on a member, or on every member of a group. With `process: manual`, the records count as "
     "processed at the next `poll`.", "{ at: 10s, poll: audit, timeout: 5s }"},
    {"timeline/*/poll/timeout", K::duration, "1s", "The longest time that the call waits for records.", "5s"},
    {"timeline/*/poll/gets", K::text, "", kGets, "OffsetOutOfRangeException"},
    {"timeline/*/commit", K::targets, "",
     "Calls `commitSync()` on a consumer, or `commitTransaction()` on a transactional producer.",
     "{ at: 10s, commit: billing/1 }"},
    {"timeline/*/commit/async", K::boolean, "false",
     "For consumers. Calls `commitAsync()` instead, and the entry does not wait for the response. The consumer "
     "handles the response during a later call.", "true"},
    {"timeline/*/commit/offsets", K::free_form, "",
     "For consumers. A map from partition to the offset to commit. The default is the member's current positions.",
     "{ orders-0: 20 }", "{ orders-0: 20 }"},
    {"timeline/*/commit/gets", K::text, "", kGets, "CommitFailedException"},
    {"timeline/*/seek", K::targets, "",
     "Calls `seek()` on a consumer. The entry needs either `to` or `offsets`.",
     "{ at: 10s, seek: billing/1, to: beginning }"},
    {"timeline/*/seek/to", K::free_form, "",
     "The new position: an offset, `beginning`, `end` or `timestamp TIME`. TIME with a sign is relative to now. TIME "
     "without a sign is counted from the start of the run. The consumer looks it up with `offsetsForTimes()`, and "
     "seeks to the end if no record is that recent.", "timestamp -5s", "timestamp -1h"},
    {"timeline/*/seek/partitions", K::names, "",
     "With `to`. The partitions to seek in. The default is all partitions that are assigned to the member.",
     "[orders-0]"},
    {"timeline/*/seek/offsets", K::free_form, "",
     "A map from partition to new position. It replaces `to` and `partitions`.",
     "{ orders-0: 20 }", "{ orders-0: 20 }"},
    {"timeline/*/seek/gets", K::text, "", kGets, "IllegalStateException"},
    {"timeline/*/pause", K::targets, "",
     "Calls `pause()` on a consumer. The member keeps polling and stays in its group, but gets no records from the "
     "paused partitions. To pause a whole process, use `freeze`.", "{ at: 10s, pause: billing/1 }"},
    {"timeline/*/pause/partitions", K::names, "",
     "The partitions to pause. The default is all partitions that are assigned to the member.", "[orders-0]"},
    {"timeline/*/pause/gets", K::text, "", kGets, "IllegalStateException"},
    {"timeline/*/resume", K::targets, "",
     "Calls `resume()` on a consumer, so that it gets records from paused partitions again.",
     "[{ at: 10s, pause: billing/1 }, { at: 20s, resume: billing/1 }]"},
    {"timeline/*/resume/partitions", K::names, "",
     "The partitions to resume. The default is all partitions that are assigned to the member.", "[orders-0]"},
    {"timeline/*/resume/gets", K::text, "", kGets, "IllegalStateException"},
    {"timeline/*/unsubscribe", K::targets, "",
     "Calls `unsubscribe()` on a consumer. The member leaves its group without an automatic commit. It stops polling "
     "until a `subscribe` entry.", "{ at: 10s, unsubscribe: billing/2 }"},
    {"timeline/*/unsubscribe/gets", K::text, "", kGets, "ok"},
    {"timeline/*/subscribe", K::targets, "",
     "Calls `subscribe()` on a consumer. The new subscription replaces the old one.",
     "{ at: 10s, subscribe: billing/2, to: [orders, payments] }"},
    {"timeline/*/subscribe/to", K::names, "",
     "The topics to subscribe to. The default is the topics of the group.", "[orders, payments]"},
    {"timeline/*/subscribe/gets", K::text, "", kGets, "ok"},
    {"timeline/*/begin", K::targets, "",
     "Calls `beginTransaction()` on a transactional producer.",
     "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { commit: ledger }]"},
    {"timeline/*/begin/gets", K::text, "", kGets, "ok"},
    {"timeline/*/abort", K::targets, "",
     "Calls `abortTransaction()` on a transactional producer.",
     "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { abort: ledger }]"},
    {"timeline/*/abort/gets", K::text, "", kGets, "ProducerFencedException"},
    {"timeline/*/send_offsets", K::targets, "",
     "Calls `sendOffsetsToTransaction()` on a transactional producer. The offsets are committed together with the "
     "open transaction.",
     "[{ at: 10s, begin: ledger }, { send_offsets: ledger, group: billing/1 }, { commit: ledger }]"},
    {"timeline/*/send_offsets/group", K::text, "",
     "The group that the offsets belong to. It is required. If you name a member, the request includes its member id "
     "and generation, so the coordinator can fence it (KIP-447). If you name only the group, the entry needs "
     "`offsets`.", "billing/1"},
    {"timeline/*/send_offsets/offsets", K::free_form, "",
     "A map from partition to the offset to commit. The default is the member's current positions.",
     "{ orders-0: 20 }", "{ orders-0: 20 }"},
    {"timeline/*/send_offsets/gets", K::text, "", kGets, "CommitFailedException"},
    {"timeline/*/wait", K::condition, "",
     "Delays the next entry. The value is a duration, a range of durations, or a condition to wait for.",
     "[{ at: 10s, crash: broker 1 }, { wait: fenced(broker 1), within: 15s }, { start: broker 1 }]"},
    {"timeline/*/wait/within", K::duration, "2min",
     "With a condition. If the condition is not true within this time, the run fails and the entries that wait for "
     "this one never run.", "15s", "", 1},
    {"timeline/*/expect", K::lines, "",
     "Checks a condition, or a list of conditions, at this point of the run. If one is false, the run continues and "
     "is reported as failed.", "{ at: 10s, expect: under_replicated() == 0 }"},
    {"timeline/*/note", K::text, "",
     "Adds a line of text to the event log. It has no effect on the simulation.",
     "{ at: 10s, note: The evening peak begins. }"},

    {"variants", K::named, "",
     "Runs the scenario several times with different settings. It maps each variant's name to its overrides, which "
     "are a map from path to value."},
    {"expect", K::lines, "",
     "The conditions that the run must meet. If one is false, the run is reported as failed. An item is a condition, "
     "`any:` with a list of alternatives, or `VARIANT:` with conditions for that variant only.",
     "[lost(checkout) == 0, duplicated(checkout) == 0]"},
    {"show", K::lines, "",
     "Additional metrics for the run summary. An item is a metric, or `LABEL: METRIC`.",
     "[lag(billing), { elections: elections() }]"},
    {"ask", K::entries, "",
     "A list of multiple-choice questions about the run. `kafkasim drill` and the HTML report ask them before they "
     "show the result."},
    {"ask/*/question", K::text, "", "The text of the question. It is required.", "Are acknowledged records lost?"},
    {"ask/*/until", K::name, "",
     "The id of a timeline entry. The events up to this entry are shown before the question. Without this key, no "
     "events are shown.", "kill"},
    {"ask/*/variant", K::name, "all variants together",
     "The variant whose run determines the correct answer.", "acks-1"},
    {"ask/*/answers", K::lines, "",
     "A list of 2 to 9 answers, which is required. Each is written as `TEXT: CONDITION`, or with a list of "
     "conditions. The correct answer is the one whose conditions are true in the run.",
     "[{ none: lost() == 0 }, { some: lost() > 0 }]"},
    {"ask/*/overlooked", K::text, "",
     "One sentence that explains what a wrong answer overlooks.",
     "With acks=1 the leader does not wait for its followers."},
    {"ask/*/next", K::text, "", "A follow-up question that an interviewer might ask.", "What does acks=all cost?"},
};

}  // namespace

std::span<const Option> timeline_options() { return kTimelineRows; }

}  // namespace kafkasim::sim
