// When a broker writes its high watermarks and recovery points to disk (R1.35).
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::checkpoint_test {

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

TEST_CASE("a clean shutdown checkpoints the current high watermarks (R1.35)", "[broker][life]") {
  Cluster cluster{2};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.send(1, produce(Acks::all, 1));
  cluster.run_for(10ms);
  cluster.sigterm(1);
  cluster.run_for(100ms);
  REQUIRE_FALSE(cluster.alive(1));
  CHECK(cluster.disks.at(BrokerId{1}).replicas.at(kOrders).high_watermark == Offset{1});
}

}  // namespace kafkasim::core::test::checkpoint_test
