// clang-format off
#include "sim/scenario/schema/option_rows.hpp"

namespace kafkasim::sim {

namespace {

using K = ValueKind;

constexpr Option kClusterRows[] = {
    {"name", K::text, "", "The title of the scenario, in one line. It is required.", "The leader crashes under load"},
    {"about", K::text, "",
     "A longer description. The run summary and the HTML report show it with the title.",
     "Compares acks=1 with acks=all."},
    {"kafka", K::text, "4.3",
     "The Kafka release of the brokers and the Java clients, from 0.10 to 4.4. It selects the defaults and the "
     "rules.", "3.9"},
    {"rules", K::named, "",
     "Switches single rules on or off, whatever the release is. `kafkasim rules 0.10.0 4.4` prints their names."},
    {"rules/*", K::boolean, "", "`true` selects the newer behaviour, and `false` the older one.", "false"},
    {"seed", K::count, "1", "The random seed.", "7"},
    {"start", K::words, "cold",
     "The state of the clients at time 0. With `warm`, the members have their partitions and committed offsets, and "
     "the producers have their metadata, connections and ids. With `cold`, they start then, and a group needs some "
     "seconds to form. `running` is `warm` after earlier traffic, as in a review: the groups have read each `preload`, "
     "the partitions know their producers, and the `start` times of clients are ignored.", "warm",
     "cold warm running"},
    {"duration", K::duration, "determined by the timeline",
     "How long the producers send and the timeline runs, in simulated time. The settle phase follows it.",
     "60s", "", 1},
    {"settle", K::duration, "2min",
     "The longest time that the run continues after `duration`, so that the cluster can recover and consumers can "
     "catch up. With `0s` the run ends at `duration` and no fault is repaired.", "5min"},
    {"recovery", K::section, "", "The limits of the metric `recovery`, and whether the traffic waits for it."},
    {"recovery/limits", K::named, "", "The limits of single producers, groups and pipelines, by name."},
    {"recovery/limits/*", K::duration, "twice the highest age before the first fault, and at least 1s",
     "The client has recovered when its oldest waiting record is at most this old.", "2s", "", 1'000'000,
     86'400'000'000'000},
    {"recovery/wait", K::duration, "the traffic ends at `duration`",
     "Continues the traffic until the timeline has been over for 10 s and each client has been below its limit for "
     "30 s, but at most for this time after the timeline. `duration` is then the earliest end.", "5min", "", 1,
     86'400'000'000'000},
    {"skip.idle", K::boolean, "true",
     "Whether the run skips the heartbeats and empty fetches of idle periods that last 15 minutes or more.", "false"},

    {"cluster", K::section, "", "The brokers, the controller, and the network and disks that they use."},
    {"cluster/brokers", K::count, "3", "The number of brokers. Their ids are 1, 2, 3 and so on.", "5", "", 1, 100},
    {"cluster/first.broker", K::count, "1",
     "The id of the first broker: 1, or 0 for clients and tests that expect the ids 0, 1, 2 and so on. The value 0 "
     "needs KRaft mode.", "0", "", 0, 1},
    {"cluster/controllers", K::count, "1",
     "The number of KRaft controllers. Their ids are 101, 102 and so on. The first is the active controller at the "
     "start. From Kafka 2.8 to 3.2, this key selects KRaft mode.", "3", "", 1, 9},
    {"cluster/controllers.rack", K::names, "",
     "The rack of the dedicated controllers, or a list whose racks they take in turn. It determines the network "
     "latency, and the target `rack NAME` includes them. Without it, they are in no rack.", "[a, b, c]"},
    {"cluster/combined", K::boolean, "false",
     "Runs the controllers in the processes of the first brokers (`process.roles=broker,controller`). The controllers "
     "then have the ids 1, 2 and so on, and each fault of such a node affects both roles.", "true"},
    {"cluster/zookeeper", K::count, "3 before Kafka 3.3, otherwise none",
     "The number of ZooKeeper servers. It selects ZooKeeper mode, which needs Kafka 3.9 or older. Broker 1 is the "
     "controller at the start.", "3", "", 1, 9},
    {"cluster/racks", K::free_form, "",
     "The rack of each broker (`broker.rack`). A list assigns its racks to brokers 1, 2, 3 and so on, and repeats if "
     "it is too short. A map lists the brokers of each rack and must include every broker.",
     "[a, b, c]", "[a, b, c] or { a: [1, 4], b: [2] }"},
    {"cluster/config", K::config, "",
     "Kafka broker settings for all brokers and the controller.", "{ min.insync.replicas: 2 }", "broker"},
    {"cluster/brokers.config", K::named, "",
     "Kafka settings for individual brokers, by broker id, such as `{ 2: { num.io.threads: 1 } }`. They override "
     "`cluster.config`."},
    {"cluster/brokers.config/*", K::config, "",
     "Kafka broker settings for this broker. They override `cluster.config`.", "{ num.io.threads: 1 }", "broker"},
    {"cluster/features", K::section, "",
     "The finalized feature levels of the cluster, as `kafka-features.sh` sets them."},
    {"cluster/features/eligible.leader.replicas.version", K::count, "1",
     "Level 1 enables eligible leader replicas (ELR, KIP-966). Before Kafka 4.1 the default is 0.", "0", "", 0, 1},
    {"cluster/features/metadata.version", K::text, "the release of `kafka`",
     "The finalized `metadata.version` at the start, and the version of all brokers and controllers. It only decides "
     "what `finalize` and a start with `version` may do. The behaviour is always that of `kafka`.", "\"4.2\""},
    {"cluster/features/transaction.version", K::count, "2",
     "The transaction protocol. At level 2 (KIP-890) every transaction has a new producer epoch, and the first batch "
     "for a partition adds that partition to the transaction. Levels 0 and 1 use the older protocol. Before Kafka 4.0 the level is 0.", "1", "", 0, 2},

    {"cluster/network", K::section, "", "The network that connects brokers, the controller and clients."},
    {"cluster/network/latency", K::duration_distribution, "0.2ms",
     "The one-way latency between two brokers in the same rack. It is the base latency of every link.", "1ms"},
    {"cluster/network/jitter", K::duration_distribution, "0.1ms",
     "A random delay that is added to each message. A plain duration means a uniform distribution from 0 to that "
     "duration.", "0.5ms"},
    {"cluster/network/bandwidth", K::bandwidth, "10Gbit/s",
     "The bandwidth of each machine's network link, in each direction.", "1Gbit/s"},
    {"cluster/network/between.racks", K::added_duration, "+0.5ms",
     "The one-way latency that is added between machines in different racks.", "+2ms"},
    {"cluster/network/clients", K::added_duration, "+0.3ms",
     "The one-way latency that is added between a client and a broker.", "+10ms"},

    {"cluster/host", K::section, "", "The start time, stop time and memory of the broker machines."},
    {"cluster/host/start", K::draw, "3s",
     "The time that a broker or controller process needs to start. A broker then makes its first attempt to register "
     "with the controller.", "10s"},
    {"cluster/host/stop", K::draw, "0.7s",
     "The time that a broker process needs to exit after the controller has approved its controlled shutdown.", "2s"},
    {"cluster/host/teardown", K::draw, "20ms..60ms",
     "The time from the crash of a process, a client included, until its machine resets the TCP connections.",
     "5ms..10ms"},
    {"cluster/host/recovery", K::throughput, "100MiB/s",
     "The speed at which a broker scans unflushed log segments after an unclean shutdown. It applies to each "
     "recovery thread (`num.recovery.threads.per.data.dir`).", "20MiB/s"},
    {"cluster/host/page.cache", K::size, "8GiB",
     "The size of each broker's page cache, which holds the most recently written data. `0B` is a thought experiment "
     "in which every append and every fetch waits for the disk.",
     "512MiB", "", 0},
    {"cluster/host/zero.copy", K::boolean, "true",
     "Whether brokers send fetched records with sendfile on plaintext connections. `false` is a thought experiment in "
     "which the network thread copies each byte. See docs/features/throughput.md.", "false"},
    {"cluster/host/replica.first", K::draw, "3ms..5ms",
     "The speed of a KRaft broker in a leader change. Each step takes a multiple of this time, as "
     "docs/contributing/evidence.md shows. "
     "The default fits warm JVMs that share two cores, and `5ms..15ms` fits new ones. The most is 10s.", "500us..1ms"},
    {"cluster/host/partitions.included", K::count, "100",
     "The number of partitions whose cost the fixed times include. The following keys apply to each further "
     "partition. The first 50 partitions of each internal topic are always included.", "0", "", 0, 1'000'000},
    {"cluster/host/partition.metadata", K::duration, "30us",
     "The time for each changed partition until a broker has read a metadata change. It includes the controller's "
     "work.", "10us", "", 0, 10'000'000'000},
    {"cluster/host/replica.change", K::duration, "600us",
     "The time that a broker needs to apply a new leader or ISR to one of its replicas. In KRaft mode, a replica "
     "that it leads takes 1.5 times as long.", "100us", "", 0, 10'000'000'000},
    {"cluster/host/replica.create", K::duration, "15ms",
     "The time that a broker needs to create the log of a new replica.", "2ms", "", 0, 10'000'000'000},
    {"cluster/host/log.open", K::duration, "12ms",
     "The time that a recovery thread (`num.recovery.threads.per.data.dir`) needs to load one log at a start.", "1ms",
     "", 0, 10'000'000'000},
    {"cluster/host/segment.open", K::duration, "500us",
     "The time that a recovery thread needs for each further segment of a log. The fixed times include 100 segments "
     "for each included partition.", "100us", "", 0, 10'000'000'000},
    {"cluster/host/log.recover", K::duration, "3ms",
     "The time that an unclean shutdown adds to `log.open`, apart from the scan of the segments (`recovery`).", "2ms",
     "", 0, 10'000'000'000},
    {"cluster/host/log.close", K::duration, "4ms",
     "The time that a recovery thread needs to flush and close one log at a clean shutdown.", "1ms", "", 0,
     10'000'000'000},

    {"cluster/disk", K::section, "", "The disks of the brokers. The values apply to each log directory."},
    {"cluster/disk/throughput", K::throughput, "500MB/s",
     "The speed of the disk. Reads and writes share it.", "100MB/s"},
    {"cluster/disk/seek", K::duration, "0ms",
     "The time that the disk needs to move to another place. Estimates are 8 ms for a hard disk and 0.1 ms for an SSD.",
     "8ms", "", 0, 1'000'000'000},
    {"cluster/disk/access", K::words, "sequential",
     "With `sequential`, a read or write of one log costs at most one `seek`. `random` is a thought experiment in "
     "which each batch costs one. See docs/features/throughput.md.", "random", "sequential random"},
    {"cluster/disk/fsync", K::duration_distribution, "2ms",
     "The time of one fsync, not counting the time to write the unflushed data.", "10ms"},
    {"cluster/disk/writeback", K::duration, "30s",
     "The age at which the operating system writes dirty pages to the disk. It checks every 5 s.", "5s"},
    {"cluster/disk/capacity", K::size, "unlimited",
     "The size of each log directory. A directory goes offline when its log segments exceed this size.", "2GiB", "", 1},
    {"cluster/disk/stalls", K::free_form, "",
     "Occasional slow appends, written as a percentile and a duration. `p99.9 200ms` delays one append in a thousand "
     "by 200 ms.", "p99.9 200ms", "p99.9 200ms"},
    {"cluster/disk/dirs", K::count, "1",
     "The number of log directories on each broker (JBOD). Each has its own disk. In KRaft mode, the first one also "
     "holds the metadata log.", "2", "", 1, 100},

    {"registry", K::section, "", "The schema registry. It exists if a topic has `schemas`, also without this key."},
    {"registry/compatibility", K::words, "BACKWARD",
     "The new schema versions that the registry accepts. With `BACKWARD`, the new version must be able to read records "
     "of the latest registered version. `FORWARD` requires the reverse, and `FULL` both. The `_TRANSITIVE` modes "
     "compare with all registered versions.", "FULL",
     "BACKWARD BACKWARD_TRANSITIVE FORWARD FORWARD_TRANSITIVE FULL FULL_TRANSITIVE NONE"},
    {"topics", K::named, "",
     "The topics that exist at the start. Without this key, the brokers create the topics that the clients use, with "
     "their default settings."},
    {"topics/*", K::section, "",
     "One topic. Write `{}` for the defaults. You can also list `__consumer_offsets` or `__transaction_state` to "
     "choose its assignment or settings."},
    {"topics/*/partitions", K::count, "1",
     "The number of partitions. The broker setting `num.partitions` changes the default.", "6", "", 1, 10000},
    {"topics/*/replication.factor", K::count, "3, or the number of brokers",
     "The number of replicas of each partition. The broker setting `default.replication.factor` changes the "
     "default.", "2", "", 1, 100},
    {"topics/*/assignment", K::free_form, "",
     "The replica assignment: one list of broker ids for each partition, with the preferred leader first. It "
     "replaces `partitions` and `replication.factor`. Without it, the placement depends on the random seed.",
     "[[1, 2, 3], [2, 3, 1]]", "[[1, 2, 3], [2, 3, 1]]"},
    {"topics/*/config", K::config, "", "Kafka topic settings.", "{ min.insync.replicas: 2 }", "topic"},
    {"topics/*/schemas", K::free_form, "",
     "Makes the topic's clients use the schema registry. It maps each version from 2 on to its change: `add "
     "optional`, `remove optional`, `add required`, `remove required`, `make required` or `change type`. With `{}`, "
     "the topic has only version 1.", "{ 2: remove required }", "{ 2: remove required }"},
    {"topics/*/preload", K::section, "",
     "Records that are already in each partition when the run starts. Every replica has them on its disk, in leader epoch "
     "0."},
    {"topics/*/preload/records", K::count, "",
     "The number of records in each partition. It is required.", "100000", "", 1, 1'000'000'000'000},
    {"topics/*/preload/spacing", K::duration, "0s",
     "The time between the timestamps of consecutive records. The last record has the timestamp 0s, the start of the "
     "run.", "1s"},
    {"topics/*/preload/batch", K::count, "1",
     "The number of records in each batch. Larger batches use less memory in the simulator.", "100", "", 1, 1'000'000},
    {"topics/*/preload/value.size", K::size, "100B", "The size of each record's value.", "1KiB"},
    {"topics/*/preload/key", K::key_model, "none", "The keys of the records.", "sequence(100)"},
};

}  // namespace

std::span<const Option> cluster_options() { return kClusterRows; }

}  // namespace kafkasim::sim
