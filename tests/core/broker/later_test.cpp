// What brokers do later because of what happened before: who is asked again, who stops, who still gets an answer.
#include <algorithm>

#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::later_test {
namespace {

std::int64_t log_end_at(Cluster& cluster, std::int32_t broker, TopicPartition tp = kOrders) {
  return cluster.broker(broker).partition(tp)->log().log_end().value();
}

/// The time at which the broker truncated its replica of orders-0.
Instant truncated_at(const Cluster& cluster, BrokerId broker) {
  for (const auto& [when, note] : cluster.notes.at(broker))
    if (const auto* truncation = std::get_if<LogTruncated>(&note);
        truncation != nullptr && truncation->partition == kOrders)
      return when;
  return kNever;
}

std::ptrdiff_t block_requests(const Cluster& cluster) {
  return std::count_if(cluster.to_controller.begin(), cluster.to_controller.end(),
                       [](const std::string& line) { return line.find("AllocateProducerIds") != std::string::npos; });
}

}  // namespace

TEST_CASE("a broker backs off for 50 ms after the controller rejects AllocateProducerIds (R4.1)",
          "[broker][ids][later]") {
  Cluster cluster{1};
  cluster.controller().id_errors = {ErrorCode::STALE_BROKER_EPOCH};
  cluster.start();
  cluster.run_until(ms(1000));
  for (const int expected : {1, 1, 1, 2}) {
    cluster.send(1, InitProducerIdRequest{});
    cluster.run_for(20ms);
    CHECK(block_requests(cluster) == expected);
  }
}

TEST_CASE("after AllocateProducerIds has timed out, the next InitProducerId triggers a new request (R4.1)",
          "[broker][ids][later]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.freeze(kController.value());
  cluster.send(1, InitProducerIdRequest{});
  cluster.run_for(60060ms);  // The second request, sent at 31.05 s, has also timed out.
  const auto requests_before = block_requests(cluster);
  cluster.send(1, InitProducerIdRequest{});
  cluster.run_for(100ms);
  CHECK(block_requests(cluster) == requests_before + 1);
}

TEST_CASE("a fetch that waits at a follower fails when the log is truncated below its offset (R2.13, R2.34)",
          "[broker][fetch][later]") {
  Cluster cluster{3};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.crash(3);
  cluster.elect(kOrders, 1, {1, 2});
  cluster.run_for(5ms);
  cluster.send(1, produce(Acks::all, 1));
  cluster.run_for(1s);
  REQUIRE(cluster.broker(2).partition(kOrders)->high_watermark() == Offset{1});
  const int parked = cluster.send(2, consume(1, 60s));
  cluster.elect(kOrders, 3, {3});  // An unclean election: broker 3 has no records.
  cluster.restart(3);
  cluster.run_for(10s);
  REQUIRE(log_end_at(cluster, 2) == 0);
  REQUIRE(cluster.reply(parked));
  CHECK(cluster.reply(parked)->at == truncated_at(cluster, BrokerId{2}));
  CHECK(name(cluster.answer<FetchResponse>(parked).partitions.at(0).error) == "OFFSET_OUT_OF_RANGE");
}

TEST_CASE("a broker in controlled shutdown stops replicating a partition after leaving its ISR (R3.18)",
          "[broker][fetcher][later]") {
  Cluster cluster{3};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.controller().shutdown_answers_before_grant = 100;
  cluster.sigterm(2);
  cluster.run_for(10ms);
  cluster.elect(kOrders, 1, {1, 3});
  cluster.run_for(5ms);
  cluster.send(1, produce(Acks::leader, 1));
  cluster.run_for(1s);
  CHECK(log_end_at(cluster, 2) == 0);
  CHECK(log_end_at(cluster, 3) == 1);
}

TEST_CASE("a clean shutdown checkpoints the current high watermarks (R1.35)", "[broker][life][later]") {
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

TEST_CASE("a follower sends a full fetch request after its connection broke (KIP-227)", "[broker][fetcher][later]") {
  Cluster cluster{2};
  cluster.start();
  cluster.run_until(ms(2000));
  const std::int64_t full = cluster.fetch_bytes.front();
  CHECK(cluster.fetch_bytes.back() < full);
  cluster.freeze(1);
  cluster.run_for(32s);  // replica.socket.timeout.ms plus a backoff
  CHECK(cluster.fetch_bytes.back() == full);
}

TEST_CASE("a re-elected group coordinator does not wait for the writes of its earlier term (R5.2, R5.4)",
          "[broker][group][later]") {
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
          "[broker][group][later]") {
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

}  // namespace kafkasim::core::test::later_test
