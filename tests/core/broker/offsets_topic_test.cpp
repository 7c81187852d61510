// The group coordinator's writes to the offsets topic: after a failover, and for transaction markers.
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::offsets_topic_test {
namespace {

std::int64_t log_end_at(Cluster& cluster, std::int32_t broker, TopicPartition tp = kOrders) {
  return cluster.broker(broker).partition(tp)->log().log_end().value();
}

}  // namespace

TEST_CASE("a re-elected group coordinator does not wait for the writes of its earlier term (R5.2, R5.4)",
          "[broker][group]") {
  const OffsetCommitRequest commit{GroupId{0}, Generation{}, "", {{kOrders, Offset{5}, LeaderEpoch{0}}}};
  Cluster cluster{2};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.freeze(2);
  for (int i = 0; i < 6; ++i) cluster.send(1, commit);
  REQUIRE(log_end_at(cluster, 1, kOffsets) == 6);
  cluster.elect(kOffsets, 2, {1, 2});
  cluster.thaw(2);
  cluster.run_for(3s);
  REQUIRE(log_end_at(cluster, 1, kOffsets) < 3);  // Truncated: broker 2 never had the records.
  cluster.elect(kOffsets, 1, {1, 2});
  cluster.run_for(3s);
  const int number = cluster.send(1, commit);
  cluster.run_for(100ms);
  REQUIRE(cluster.reply(number));
  CHECK(name(cluster.answer<OffsetCommitResponse>(number).error) == "NONE");
}

TEST_CASE("a marker for the offsets topic is acknowledged after the group coordinator has written it (R4.12, R4.14)",
          "[broker][group]") {
  Cluster cluster{2};
  cluster.start();
  cluster.run_until(ms(1000));
  const WriteTxnMarkersRequest request{{{ProducerId{7}, ProducerEpoch{0}, CoordinatorEpoch{0}, true, 2, {kOffsets}}}};
  const int number = cluster.send(1, request);
  CHECK_FALSE(cluster.reply(number));
  cluster.run_for(5ms);
  REQUIRE(cluster.reply(number));
  CHECK(name(cluster.answer<WriteTxnMarkersResponse>(number).markers.at(0).partitions.at(0).error) == "NONE");
}

}  // namespace kafkasim::core::test::offsets_topic_test
