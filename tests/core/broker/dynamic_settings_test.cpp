// Settings that change while a broker runs (DynamicBrokerConfig, KIP-226).
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/protocol/topic_settings.hpp"
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::dynamic_settings_test {
namespace {

using Change = void (*)(BrokerConfig&);

DynamicSettings setting(std::string_view name, Change change) {
  BrokerConfig values;
  change(values);
  return {SharedValue{values}, dynamic_bit(name)};
}

// The log of topic 1. The topic overrides no setting, so the broker's settings apply.
const Log& topic_log(Cluster& cluster, std::int32_t broker = 1) {
  return cluster.broker(broker).partition(kOffsets)->log();
}

/// Produces a batch of 461 bytes with records of the given age, and returns the name of the error code.
std::string produce_error(Cluster& cluster, Acks acks, Duration age = {}) {
  ProduceRequest request = produce_to(kOffsets, acks, 1, 4);
  request.partitions.front().batch.max_timestamp = cluster.now() - age;
  const int number = cluster.send(1, request);
  cluster.run_for(100ms);
  return std::string{name(cluster.answer<ProduceResponse>(number).partitions.at(0).error)};
}
std::string produce_current(Cluster& cluster) { return produce_error(cluster, Acks::leader); }
std::string produce_old(Cluster& cluster) { return produce_error(cluster, Acks::leader, 1min); }
std::string produce_future(Cluster& cluster) { return produce_error(cluster, Acks::leader, -24h); }

std::string timestamp_source(Cluster& cluster) {
  produce_error(cluster, Acks::leader, 1min);
  return cluster.now() - topic_log(cluster).batches().back().max_timestamp < 1s ? "of the append" : "of the producer";
}
std::string stored_codec(Cluster& cluster) {
  ProduceRequest request = produce_to(kOffsets, Acks::leader, 1, 4);
  request.partitions.front().batch.max_timestamp = cluster.now();
  request.partitions.front().batch.payload.client = 0;
  cluster.send(1, request);
  cluster.run_for(100ms);
  return topic_log(cluster).batches().back().codec == Codec::gzip ? "gzip" : "of the producer";
}
std::string flushed(Cluster& cluster) {
  produce_error(cluster, Acks::leader);
  return topic_log(cluster).flushed_end() == topic_log(cluster).log_end() ? "yes" : "no";
}
std::string flushed_by_age(Cluster& cluster) {
  produce_error(cluster, Acks::leader);
  cluster.run_for(3s);
  return topic_log(cluster).flushed_end() == topic_log(cluster).log_end() ? "yes" : "no";
}
std::string produce_with_one_follower(Cluster& cluster) {
  cluster.crash(3);
  cluster.elect(kOffsets, 1, {1, 2});
  cluster.run_for(20ms);
  return produce_error(cluster, Acks::all);
}
std::string segments(Cluster& cluster) {
  for (int i = 0; i < 2; ++i) {
    produce_error(cluster, Acks::leader);
    cluster.run_for(1s);
  }
  return std::to_string(topic_log(cluster).segments().size());
}
std::string index_entries(Cluster& cluster) {
  for (int i = 0; i < 2; ++i) produce_error(cluster, Acks::leader);
  return std::to_string(topic_log(cluster).segments().back().offset_entries);
}
std::string record_after_ten_minutes(Cluster& cluster) {
  produce_error(cluster, Acks::leader);
  cluster.run_for(10min);
  return topic_log(cluster).log_start() == Offset{0} ? "kept" : "gone";
}
std::string producers_after_ten_minutes(Cluster& cluster) {
  ProduceRequest request = produce_to(kOffsets, Acks::leader, 1);
  Batch& batch = request.partitions.front().batch;
  batch.max_timestamp = cluster.now();
  batch.producer_id = ProducerId{7};
  batch.producer_epoch = ProducerEpoch{0};
  batch.base_sequence = 0;
  cluster.send(1, request);
  cluster.run_for(10min);
  return std::to_string(topic_log(cluster).producers().entries().size());
}
// Makes topic 1 a compacted topic. By default each segment holds one batch of one record.
void compact(Cluster& cluster, std::int32_t segment_bytes = 200) {
  TopicConfig compacted;
  compacted.compacts = true;
  compacted.deletes = false;
  compacted.segment_bytes = segment_bytes;
  compacted.own = own_bit("segment.bytes") | own_bit("cleanup.policy");
  cluster.commit(TopicRecord{kOffsets.topic, compacted});
  cluster.run_for(5ms);
}
void write_keys(Cluster& cluster, const std::vector<RecordKey>& keys) {
  for (const RecordKey& key : keys) {
    ProduceRequest request = produce_to(kOffsets, Acks::leader, 1);
    request.partitions.front().batch.keys = RecordKeysPtr{RecordKeys{key}};
    request.partitions.front().batch.max_timestamp = cluster.now();
    cluster.send(1, request);
    cluster.run_for(10ms);
  }
  cluster.run_for(1min);
}
std::string records_left(Cluster& cluster) {
  std::int32_t left = 0;
  for (const Batch& batch : topic_log(cluster).batches()) left += batch.record_count;
  return std::to_string(left);
}
std::string records_left_of_one_key(Cluster& cluster) {
  compact(cluster);
  write_keys(cluster, {{1, 100, false}, {1, 100, false}, {1, 100, false}});
  return records_left(cluster);
}
std::string pass_after_a_minute(Cluster& cluster) {
  records_left_of_one_key(cluster);
  return cluster.broker(1).replicas().disk().replicas.at(kOffsets).cleaned.known() ? "over" : "under way";
}
std::string records_left_with_tombstone(Cluster& cluster) {
  compact(cluster);
  write_keys(cluster, {{1, 100, true}, {2, 100, false}, {3, 100, false}});
  write_keys(cluster, {{4, 100, false}, {5, 100, false}, {6, 100, false}});
  return records_left(cluster);
}
std::string compacted_segments(Cluster& cluster) {
  compact(cluster, 1 << 20);
  return segments(cluster);
}
std::string unclean_elections(Cluster& cluster) {
  return cluster.controller().image.topics.at(kOffsets.topic).unclean_leader_election_enable ? "allowed" : "forbidden";
}
std::string pools(Cluster& cluster) { return cluster.pools[BrokerId{1}]; }
std::string fetchers(Cluster& cluster) {
  PartitionRegistration registration;
  registration.leader = BrokerId{1};
  registration.replicas = registration.isr = {BrokerId{1}, BrokerId{2}, BrokerId{3}};
  cluster.commit(PartitionRecord{{kOrders.topic, 1}, registration});  // Partition 1 goes to the next fetcher thread.
  cluster.run_for(1s);
  return std::to_string(cluster.broker(2).fetchers().threads().size());
}
std::string cleanup_policy(Cluster& cluster) { return topic_log(cluster).config().compacts ? "compact" : "delete"; }
std::string verification(Cluster& cluster) {
  return cluster.broker(1).replicas().config().transaction_partition_verification_enable ? "on" : "off";
}
std::string recovery_threads(Cluster& cluster) {  // Recovery runs at startup, before a broker gets dynamic settings.
  return std::to_string(cluster.broker(1).replicas().config().num_recovery_threads_per_data_dir);
}

}  // namespace

TEST_CASE("each dynamic setting takes effect on running brokers", "[broker][settings][soak]") {
  struct Case {
    const char* name;
    Change change;
    std::string (*observe)(Cluster&);
    const char* before;
    const char* after;
  };
  const Case cases[] = {
      {"message.max.bytes", [](BrokerConfig& c) { c.message_max_bytes = 400; }, produce_current, "NONE",
       "MESSAGE_TOO_LARGE"},
      {"log.segment.bytes", [](BrokerConfig& c) { c.log_segment_bytes = 400; }, produce_current, "NONE",
       "RECORD_LIST_TOO_LARGE"},
      {"log.message.timestamp.before.max.ms", [](BrokerConfig& c) { c.timestamp_before_max = 1s; }, produce_old, "NONE",
       "INVALID_TIMESTAMP"},
      {"log.message.timestamp.after.max.ms", [](BrokerConfig& c) { c.timestamp_after_max = 48h; }, produce_future,
       "INVALID_TIMESTAMP", "NONE"},
      {"compression.type", [](BrokerConfig& c) { c.compression = Codec::gzip; }, stored_codec, "of the producer",
       "gzip"},
      {"log.message.timestamp.type", [](BrokerConfig& c) { c.log_append_time = true; }, timestamp_source,
       "of the producer", "of the append"},
      {"log.flush.interval.messages", [](BrokerConfig& c) { c.log_flush_interval_messages = 1; }, flushed, "no", "yes"},
      {"log.flush.interval.ms", [](BrokerConfig& c) { c.log_flush_interval = 1s; }, flushed_by_age, "no", "yes"},
      {"min.insync.replicas", [](BrokerConfig& c) { c.min_insync_replicas = 3; }, produce_with_one_follower, "NONE",
       "NOT_ENOUGH_REPLICAS"},
      {"log.roll.ms", [](BrokerConfig& c) { c.log_roll_ms = 500; }, segments, "1", "2"},
      {"log.index.size.max.bytes", [](BrokerConfig& c) { c.log_index_size_max_bytes = 8; }, segments, "1", "2"},
      {"log.index.interval.bytes", [](BrokerConfig& c) { c.log_index_interval_bytes = 0; }, index_entries, "0", "1"},
      {"log.retention.ms", [](BrokerConfig& c) { c.log_retention_ms = 1000; }, record_after_ten_minutes, "kept",
       "gone"},
      {"log.retention.bytes", [](BrokerConfig& c) { c.log_retention_bytes = 0; }, record_after_ten_minutes, "kept",
       "gone"},
      {"producer.id.expiration.ms", [](BrokerConfig& c) { c.producer_id_expiration = 1min; },
       producers_after_ten_minutes, "1", "0"},
      {"log.cleaner.min.cleanable.ratio", [](BrokerConfig& c) { c.log_cleaner_min_cleanable_ratio = 1'000'000; },
       records_left_of_one_key, "2", "3"},
      {"log.cleaner.min.compaction.lag.ms", [](BrokerConfig& c) { c.log_cleaner_min_compaction_lag = 1h; },
       records_left_of_one_key, "2", "3"},
      {"log.cleaner.backoff.ms", [](BrokerConfig& c) { c.log_cleaner_backoff = 1h; }, records_left_of_one_key, "2",
       "3"},
      {"log.cleaner.io.max.bytes.per.second", [](BrokerConfig& c) { c.log_cleaner_io_max_bytes = 1; },
       pass_after_a_minute, "over", "under way"},
      {"log.cleaner.delete.retention.ms", [](BrokerConfig& c) { c.log_cleaner_delete_retention = {}; },
       records_left_with_tombstone, "6", "5"},
      {"log.cleaner.max.compaction.lag.ms", [](BrokerConfig& c) { c.log_cleaner_max_compaction_lag = 500ms; },
       compacted_segments, "1", "2"},
      {"unclean.leader.election.enable", [](BrokerConfig& c) { c.unclean_leader_election_enable = true; },
       unclean_elections, "forbidden", "allowed"},
      {"num.io.threads", [](BrokerConfig& c) { c.num_io_threads = 16; }, pools, "", "io 16, network 3"},
      {"num.network.threads", [](BrokerConfig& c) { c.num_network_threads = 2; }, pools, "", "io 8, network 2"},
      {"num.replica.fetchers", [](BrokerConfig& c) { c.num_replica_fetchers = 2; }, fetchers, "1", "2"},
      {"num.recovery.threads.per.data.dir", [](BrokerConfig& c) { c.num_recovery_threads_per_data_dir = 4; },
       recovery_threads, "2", "4"},
      {"log.cleanup.policy", [](BrokerConfig& c) { c.log_compacts = true; }, cleanup_policy, "delete", "compact"},
      {"transaction.partition.verification.enable",
       [](BrokerConfig& c) { c.transaction_partition_verification_enable = false; }, verification, "on", "off"},
  };
  std::uint32_t covered = 0;
  for (const Case& row : cases) {
    CAPTURE(row.name);
    for (const bool changed : {false, true}) {
      BrokerConfig file;
      file.log_flush_interval = 1h;
      file.log_flush_check = 1s;
      Cluster cluster{3, {}, file, 1, {}, false};
      cluster.start();
      cluster.run_until(ms(1000));
      if (changed) cluster.commit(BrokerSettingsRecord{BrokerId{}, setting(row.name, row.change)});
      cluster.run_for(5ms);
      CHECK(row.observe(cluster) == (changed ? row.after : row.before));
    }
    covered |= dynamic_bit(row.name);
  }
  // The table covers every dynamic setting, except three that have tests of their own.
  for (const char* name : {"group.consumer.assignment.interval.ms", "leader.replication.throttled.rate",
                           "follower.replication.throttled.rate"})
    covered |= dynamic_bit(name);
  CHECK(covered == (std::uint32_t{1} << (std::size(cases) + 3)) - 1);
  CHECK(dynamic_bit("replica.lag.time.max.ms") == 0);
}

TEST_CASE("a per-broker setting overrides the cluster default, which overrides the static one", "[broker][settings]") {
  const auto limit = [](BrokerId broker, Change change) {
    return BrokerSettingsRecord{broker, setting("message.max.bytes", change)};
  };
  const auto limits = [](Cluster& cluster) {
    std::vector<std::string> texts;
    for (const std::int32_t id : {1, 2})
      texts.push_back(std::to_string(cluster.broker(id).replicas().config().message_max_bytes));
    return fmt::to_string(fmt::join(texts, " "));
  };
  BrokerConfig file;
  file.message_max_bytes = 900;
  Cluster cluster{3, {}, file};
  cluster.start();
  cluster.run_until(ms(1000));
  CHECK(limits(cluster) == "900 900");
  cluster.commit(limit(BrokerId{1}, [](BrokerConfig& c) { c.message_max_bytes = 500; }));
  cluster.run_for(5ms);
  CHECK(limits(cluster) == "500 900");
  cluster.commit(limit(BrokerId{}, [](BrokerConfig& c) { c.message_max_bytes = 700; }));
  cluster.run_for(5ms);
  CHECK(limits(cluster) == "500 700");
  cluster.crash(2);
  cluster.restart(2);
  CHECK(limits(cluster) == "500 900");
  cluster.run_for(20s);  // The new process reads the setting from the metadata log.
  CHECK(limits(cluster) == "500 700");
}

TEST_CASE("a broker rejects invalid changes; a thread pool can at most halve or double", "[broker][settings]") {
  struct Case {
    std::int32_t receiver;  // the broker that gets the request
    std::optional<BrokerId> target;
    std::int32_t io_threads;
    const char* error;
  };
  const Case cases[] = {
      {1, BrokerId{1}, 17, "INVALID_REQUEST"},
      {1, BrokerId{1}, 3, "INVALID_REQUEST"},
      {1, BrokerId{1}, 16, "NONE"},
      {1, BrokerId{1}, 32, "NONE"},
      {2, BrokerId{1}, 8, "INVALID_REQUEST"},  // The target is another broker.
      {2, BrokerId{}, 32, "INVALID_REQUEST"},  // Broker 2 has 8 threads.
      {1, BrokerId{}, 32, "NONE"},
  };
  Cluster cluster{3};
  cluster.start();
  cluster.run_until(ms(1000));
  for (const Case& row : cases) {
    CAPTURE(row.receiver, row.io_threads);
    BrokerConfig values;
    values.num_io_threads = row.io_threads;
    IncrementalAlterConfigsRequest request;
    request.broker = row.target;
    request.set_on_brokers = {SharedValue{values}, dynamic_bit("num.io.threads")};
    const int number = cluster.send(row.receiver, request);
    cluster.run_for(1s);
    CHECK(name(cluster.answer<IncrementalAlterConfigsResponse>(number).error) == row.error);
  }
  // Only the receiver validated the cluster default. For the other brokers the step is too large.
  CHECK(cluster.pools[BrokerId{1}] == "io 32, network 3");
  CHECK(cluster.pools[BrokerId{2}].empty());
}

}  // namespace kafkasim::core::test::dynamic_settings_test
