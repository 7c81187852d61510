// When a leader completes a fetch that waits for fetch.min.bytes.
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::delayed_fetch_test {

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

TEST_CASE("a response leaves out a partition only while the consumer knows its end (KIP-227)", "[broker]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.send(1, produce(Acks::leader, 1));
  const auto fetch = [&cluster](std::int64_t offset, Offset known_end) {
    auto request = consume(offset, 0ms, 1);
    request.partitions[0].current_leader_epoch = LeaderEpoch{0};
    request.partitions[0].high_watermark = known_end;
    const int token = cluster.send(1, request);
    cluster.run_for(10ms);
    return cluster.answer<FetchResponse>(token);
  };
  const FetchResponse full = fetch(1, Offset{}), unchanged = fetch(1, Offset{1});
  CHECK(full.partitions.size() == 1);
  CHECK(unchanged.partitions.empty());
  CHECK(wire_size(Response{unchanged}) == wire_size(Response{full}));
  cluster.send(1, produce(Acks::leader, 2));
  CHECK(fetch(1, Offset{1}).partitions.at(0).records.size() == 1);
}

}  // namespace kafkasim::core::test::delayed_fetch_test
