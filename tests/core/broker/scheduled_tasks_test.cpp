// The periodic tasks of a broker: retention, producer expiration and flushing (R1.14, R4.6).
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::scheduled_tasks_test {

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

}  // namespace kafkasim::core::test::scheduled_tasks_test
