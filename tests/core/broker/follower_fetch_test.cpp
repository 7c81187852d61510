// Fetches by followers and at followers, during truncation, shutdown, reconnection and idle periods.
#include <algorithm>

#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::follower_fetch_test {
namespace {

std::int64_t log_end_at(Cluster& cluster, std::int32_t broker, TopicPartition tp = kOrders) {
  return cluster.broker(broker).partition(tp)->log().log_end().value();
}

/// The time at which the broker truncated its replica of orders-0.
Instant truncated_at(const Cluster& cluster, BrokerId broker) {
  for (const auto& [when, note] : cluster.notes.at(broker))
    if (const auto* truncation = get_if<LogTruncated>(&note); truncation != nullptr && truncation->partition == kOrders)
      return when;
  return kNever;
}

}  // namespace

TEST_CASE("a fetch that waits at a follower fails when the log is truncated below its offset (R2.13, R2.34)",
          "[broker][fetch]") {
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
          "[broker][fetcher]") {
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

TEST_CASE("a follower sends a full fetch request after its connection broke (KIP-227)", "[broker][fetcher]") {
  Cluster cluster{2};
  cluster.start();
  cluster.run_until(ms(2000));
  const std::int64_t full = cluster.fetch_bytes.front();
  CHECK(cluster.fetch_bytes.back() < full);
  cluster.freeze(1);
  cluster.run_for(32s);  // replica.socket.timeout.ms plus a backoff
  CHECK(cluster.fetch_bytes.back() == full);
}

// A leader skips idle partitions when it handles a fetch. It must still know the fetch times of their followers.
TEST_CASE("when an idle partition gets a record, its leader knows when each follower was last caught up (R2.15)",
          "[broker][fetcher]") {
  Cluster cluster{3};
  cluster.start();
  cluster.run_until(ms(10'000));
  cluster.freeze(3);
  cluster.run_until(ms(20'000));
  cluster.send(1, produce(Acks::leader, 1));
  const Partition& partition = *cluster.broker(1).partition(kOrders);
  const auto since_fetch = [&](std::int32_t broker) {
    const FollowerState& follower = partition.followers().at(BrokerId{broker});
    CHECK(follower.last_caught_up == follower.last_fetch_time);
    return cluster.now() - follower.last_fetch_time;
  };
  // An empty fetch waits 500 ms at the leader. The next fetch arrives two network hops later.
  CHECK(since_fetch(2) <= 500ms + 2 * kHop);
  CHECK(since_fetch(3) > 10s - 2 * kHop);
  CHECK(since_fetch(3) <= 10s + 500ms + 2 * kHop);
}

TEST_CASE("the list of a fetch finds each partition at its position, also after the order has changed",
          "[broker][fetch]") {
  for (const std::int32_t count : {3, 16, 17, 1000}) {
    CAPTURE(count);
    FetchRequest::Partitions request;
    for (std::int32_t i = 0; i < count; ++i) request.emplace_back().partition = {TopicId{i % 2}, i};
    FetchedPartitions list;
    for (const std::size_t kept : {std::size_t{0}, request.size() / 2, std::size_t{1}}) {
      std::rotate(request.begin() + kept, request.begin() + kept + 1, request.end());
      list.renew(kept, FetchRequest::Partitions{request});
      CHECK(std::ranges::all_of(list, [&](const auto& part) { return list.find(part.partition) == &part; }));
      CHECK(list.find({TopicId{1}, 0}) == nullptr);
    }
  }
}

}  // namespace kafkasim::core::test::follower_fetch_test
