// When a broker compacts its logs, and how followers replicate a compacted log (R1.23, S-1).
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/protocol/topic_settings.hpp"
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::compaction_test {
namespace {

/// A segment holds one record of 161 bytes.
TopicConfig compacted() {
  TopicConfig config;
  config.compacts = true;
  config.deletes = false;
  config.own |= own_bit("cleanup.policy");
  config.segment_bytes = 200;
  return config;
}

/// Produces one record per key, each in its own batch.
void write(Cluster& cluster, const std::vector<KeyHash>& keys) {
  for (const KeyHash key : keys) {
    ProduceRequest request = produce(Acks::leader, 1);
    request.partitions.front().batch.keys = RecordKeysPtr{RecordKeys{{key, 100, false}}};
    cluster.send(1, request);
    cluster.run_for(1ms);
  }
}

std::string offsets(Cluster& cluster, std::int32_t broker) {
  std::vector<std::string> texts;
  for (const Batch& batch : cluster.broker(broker).partition(kOrders)->log().batches())
    if (batch.record_count > 0) texts.push_back(std::to_string(batch.base_offset.value()));
  return fmt::to_string(fmt::join(texts, " "));
}

/// The times, in seconds, at which the broker rewrote a segment.
std::vector<std::int64_t> passes(const Cluster& cluster, std::int32_t broker) {
  std::vector<std::int64_t> seconds;
  if (const auto notes = cluster.notes.find(BrokerId{broker}); notes != cluster.notes.end())
    for (const auto& [when, note] : notes->second)
      if (holds_alternative<LogCompacted>(note)) seconds.push_back(nanoseconds(when) / 1'000'000'000);
  return seconds;
}

}  // namespace

// The first pass starts half a period after the first segment was closed.
TEST_CASE("each broker checks every 15 s for logs to compact and compacts its own replica", "[broker][cleaner]") {
  Cluster cluster{2, compacted()};
  cluster.start();
  cluster.run_until(ms(1000));
  write(cluster, {1, 1, 2, 1});
  cluster.run_until(ms(8000));
  CHECK(offsets(cluster, 1) == "0 1 2 3");
  cluster.run_until(ms(10'000));
  for (const std::int32_t broker : {1, 2}) {
    CAPTURE(broker);
    CHECK(offsets(cluster, broker) == "1 2 3");
    CHECK(cluster.broker(broker).replicas().disk().replicas.at(kOrders).cleaned == Offset{3});
    CHECK(passes(cluster, broker).front() == 8);
  }
  cluster.run_until(ms(20'000));
  write(cluster, {1, 1, 1, 1});
  cluster.run_until(ms(25'000));
  CHECK(offsets(cluster, 1) == "2 6 7");
  CHECK(passes(cluster, 1).back() == 23);
}

TEST_CASE("compaction needs a closed segment and log.cleaner.enable", "[broker][cleaner]") {
  for (const bool enabled : {true, false}) {
    BrokerConfig config;
    config.log_cleaner_enable = enabled;
    Cluster cluster{1, compacted(), config};
    cluster.start();
    write(cluster, {1});
    if (!enabled) write(cluster, {1, 1, 1});
    cluster.run_until(ms(60'000));
    CHECK(passes(cluster, 1).empty());
  }
}

TEST_CASE("a throttled cleaner works segment by segment and continues after a crash", "[broker][cleaner]") {
  BrokerConfig config;
  config.log_cleaner_io_max_bytes = 100;
  Cluster cluster{1, compacted(), config};
  cluster.start();
  write(cluster, {1, 1, 1, 1, 1});
  cluster.run_until(ms(8'000));
  CHECK(offsets(cluster, 1) == "1 2 3 4");
  cluster.run_until(ms(16'000));  // The cleaner has read the keys of four segments and rewritten the first.
  CHECK(offsets(cluster, 1) == "2 3 4");
  cluster.crash(1);
  CHECK_FALSE(cluster.disks.at(BrokerId{1}).replicas.at(kOrders).cleaned.known());
  cluster.restart(1);
  cluster.run_until(ms(120'000));
  CHECK(offsets(cluster, 1) == "3 4");
}

TEST_CASE("a follower replicates the records that remain after compaction on the leader", "[broker][cleaner]") {
  Cluster cluster{2, compacted()};
  cluster.start();
  cluster.run_until(ms(100));
  cluster.crash(2);
  cluster.elect(kOrders, 1, {1});
  write(cluster, {1, 1, 1, 2});
  cluster.run_until(ms(20'000));
  CHECK(offsets(cluster, 1) == "2 3");
  cluster.restart(2);
  cluster.run_until(ms(40'000));
  CHECK(offsets(cluster, 2) == "2 3");
  CHECK(cluster.broker(2).partition(kOrders)->log().log_end() == Offset{4});
}

}  // namespace kafkasim::core::test::compaction_test
