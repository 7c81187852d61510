// Which replica a leader names as a consumer's preferred read replica (RackAwareReplicaSelector).
#include "core/broker/replica/replica_selector.hpp"

#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::test {
namespace {

/// Broker 1 is the leader, in rack a. Brokers 2, 3 and 4 are in rack b, and broker 4 is not a replica. All replicas
/// have the records up to offset 10.
Bench three_in_two_racks() {
  Bench bench;
  bench.metadata.brokers[b1].rack = "a";
  for (const BrokerId id : {b2, b3, b4}) bench.metadata.brokers[id].rack = "b";
  bench.elect(b1, 1, {b1, b2, b3});
  bench.produce(10);
  for (const BrokerId id : {b2, b3}) bench.fetch(id, 10);
  return bench;
}

std::int32_t chosen(const Bench& bench, const std::string& rack, std::int64_t offset) {
  return core::closest_replica(bench.partition, rack, Offset{offset}, bench.view()).value();
}

constexpr std::int32_t kLeader = BrokerId{}.value();

}  // namespace

TEST_CASE("a consumer is sent to an in-sync replica in its rack that has the offset", "[replication]") {
  Bench bench = three_in_two_racks();
  CHECK(chosen(bench, "b", 10) == 3);  // The highest id wins a tie.
  CHECK(chosen(bench, "a", 10) == kLeader);
  CHECK(chosen(bench, "c", 10) == kLeader);
  CHECK(chosen(bench, "", 10) == kLeader);
  SECTION("the replica with the highest log end offset is preferred") {
    bench.produce(5);
    bench.now += 5ms;
    bench.fetch(b2, 15);
    CHECK(chosen(bench, "b", 10) == 2);
    CHECK(chosen(bench, "b", 12) == 2);
  }
  SECTION("the replica that caught up most recently is preferred") {
    bench.now += 5ms;
    bench.fetch(b2, 10);
    CHECK(chosen(bench, "b", 10) == 2);
  }
  SECTION("a replica that lacks the offset is skipped") {
    bench.produce(5);
    CHECK(chosen(bench, "b", 11) == kLeader);
  }
  SECTION("a replica that is out of sync or fenced is skipped") {
    bench.elect(b1, 2, {b1, b2});
    bench.fetch(b2, 10);
    bench.fetch(b3, 10);
    CHECK(chosen(bench, "b", 10) == 2);
    bench.metadata.brokers[b2].fenced = true;
    CHECK(chosen(bench, "b", 10) == kLeader);
  }
  SECTION("a follower names no preferred replica") {
    bench.elect(b2, 3, {b2});
    CHECK(chosen(bench, "b", 5) == kLeader);
  }
}

}  // namespace kafkasim::test
