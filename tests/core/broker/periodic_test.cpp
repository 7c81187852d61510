// What a broker does again and again. Each task is seen at its second run (R1.14, R1.35, R4.6).
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {

// Each task first runs after half its period: the first checkpoints are written at 2.5 s and at 30 s.
TEST_CASE("high watermarks are checkpointed every 5 s and recovery points every minute (R1.35, S-5)", "[broker]") {
  struct Case {
    std::int64_t crash;  // In ms. Until then, one record per second is written and flushed, from 1.1 s on.
    int high_watermark, recovery_point;
  };
  const Case cases[] = {{7'400, 2, 0}, {7'600, 7, 0}, {30'050, 27, 29}, {90'050, 87, 89}};
  TopicConfig flushed;
  flushed.flush_messages = 1;
  for (const Case& row : cases) {
    CAPTURE(row.crash);
    Cluster cluster{1, flushed};
    cluster.start();
    for (std::uint32_t second = 1; second * 1000 + 100 < row.crash; ++second) {
      cluster.run_until(ms(second * 1000 + 100));
      cluster.send(1, produce(Acks::leader, second));
    }
    cluster.run_until(ms(row.crash));
    cluster.crash(1);
    const StoredReplica& stored = cluster.disks.at(BrokerId{1}).replicas.at(kOrders);
    CHECK(stored.high_watermark == Offset{row.high_watermark});
    CHECK(stored.recovery_point == Offset{row.recovery_point});
  }
}

TEST_CASE("retention runs every 5 min and producer expiration every 10 min (R1.14, R4.6)", "[broker]") {
  TopicConfig short_retention;
  short_retention.segment_bytes = 200;
  short_retention.retention_bytes = 0;
  BrokerConfig config;
  config.producer_id_expiration = 1min;
  Cluster cluster{1, short_retention, config, 1, {}, false};
  cluster.start();
  cluster.run_until(ms(301'000));  // the first runs were at 150 s and at 300 s
  ProduceRequest idempotent = produce_to(kOffsets, Acks::leader, 1);
  Batch& batch = idempotent.partitions.front().batch;
  batch.producer_id = ProducerId{7};
  batch.producer_epoch = ProducerEpoch{0};
  batch.base_sequence = 0;
  cluster.send(1, idempotent);
  cluster.send(1, produce(Acks::leader, 2));
  const auto log_start = [&] { return cluster.broker(1).partition(kOrders)->log().log_start(); };
  const auto producers = [&] { return cluster.broker(1).partition(kOffsets)->log().producers().entries().size(); };
  cluster.run_until(ms(449'000));
  CHECK(log_start() == Offset{0});
  cluster.run_until(ms(451'000));
  CHECK(log_start() == Offset{1});
  cluster.run_until(ms(899'000));
  CHECK(producers() == 1);
  cluster.run_until(ms(901'000));
  CHECK(producers() == 0);
}

TEST_CASE("the flusher flushes a log that was last flushed at least flush.ms ago (LogManager.flushDirtyLogs)",
          "[broker]") {
  struct Case {
    Duration check_interval;  // log.flush.scheduler.interval.ms
    Duration age;             // flush.ms
    std::int64_t records;     // one every 100 ms from 1 s on
    std::int64_t flushed;     // records that are flushed at the end
  };
  // The first check comes after half the interval. A log counts as flushed at the start of the broker.
  const Case cases[] = {{kNever.time_since_epoch(), 100ms, 40, 0},
                        {1s, kNever.time_since_epoch(), 40, 0},
                        {1s, 1s, 40, 35},
                        {1s, 3s, 40, 25},
                        {200ms, 0ms, 10, 9}};
  for (const Case& row : cases) {
    CAPTURE(nanoseconds(row.check_interval), nanoseconds(row.age));
    TopicConfig topic;
    topic.flush_interval = row.age;
    BrokerConfig config;
    config.log_flush_check = row.check_interval;
    Cluster cluster{1, topic, config};
    cluster.start();
    for (std::int64_t i = 0; i < row.records; ++i) {
      cluster.run_until(ms(1'010 + 100 * i));
      cluster.send(1, produce(Acks::leader, static_cast<std::uint32_t>(i + 1)));
    }
    cluster.run_until(ms(1'000 + 100 * row.records));
    CHECK(cluster.broker(1).partition(kOrders)->log().flushed_end() == Offset{row.flushed});
  }
}

TEST_CASE("clients cannot produce to internal topics (ReplicaManager.appendToLocalLog)", "[broker]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  const int number = cluster.send(1, produce_to(kOffsets, Acks::leader, 1));
  cluster.run_for(10ms);
  CHECK(name(cluster.answer<ProduceResponse>(number).partitions.at(0).error) == "INVALID_TOPIC_EXCEPTION");
  CHECK(cluster.broker(1).partition(kOffsets)->log().log_end() == Offset{0});
}

TEST_CASE("a fetch that waits for min bytes completes when the segment of its offset is rolled (DelayedFetch)",
          "[broker]") {
  TopicConfig topic;
  topic.segment_bytes = 400;  // two batches of 161 bytes
  Cluster cluster{1, topic};
  cluster.start();
  cluster.run_until(ms(1000));
  for (const std::uint32_t serial : {1U, 2U}) cluster.send(1, produce(Acks::leader, serial));
  const int at_end = cluster.send(1, consume(2, 500ms, 1000));
  const int behind = cluster.send(1, consume(1, 500ms, 1000));
  cluster.run_for(10ms);
  CHECK_FALSE(cluster.reply(at_end));
  CHECK_FALSE(cluster.reply(behind));
  cluster.send(1, produce(Acks::leader, 3));
  cluster.run_for(10ms);
  CHECK(cluster.reply(at_end));
  CHECK(cluster.reply(behind));
  const int later = cluster.send(1, consume(3, 500ms, 1000));
  cluster.send(1, produce(Acks::leader, 4));
  cluster.run_for(10ms);
  CHECK_FALSE(cluster.reply(later));  // no new segment
}

}  // namespace kafkasim::core::test
