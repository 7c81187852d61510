// Which replica a leader sends a reader to (RackAwareReplicaSelector).
#include "core/broker/replica/replica_selector.hpp"

#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::test {
namespace {

/// Broker 1 leads in rack a; 2, 3 and 4 sit in rack b, 4 is no replica. All is copied up to offset 10.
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

TEST_CASE("a reader is sent to an in-sync replica in its rack that has the offset", "[replication]") {
  Bench bench = three_in_two_racks();
  CHECK(chosen(bench, "b", 10) == 3);  // of equals the one with the highest id
  CHECK(chosen(bench, "a", 10) == kLeader);
  CHECK(chosen(bench, "c", 10) == kLeader);
  CHECK(chosen(bench, "", 10) == kLeader);
  SECTION("the one that is closest behind goes first") {
    bench.produce(5);
    bench.now += 5ms;
    bench.fetch(b2, 15);
    CHECK(chosen(bench, "b", 10) == 2);
    CHECK(chosen(bench, "b", 12) == 2);
  }
  SECTION("who had all lately goes before who had it long ago") {
    bench.now += 5ms;
    bench.fetch(b2, 10);
    CHECK(chosen(bench, "b", 10) == 2);
  }
  SECTION("who lacks the offset is left out") {
    bench.produce(5);
    CHECK(chosen(bench, "b", 11) == kLeader);
  }
  SECTION("who is out of sync is left out, and so is who is fenced") {
    bench.elect(b1, 2, {b1, b2});
    bench.fetch(b2, 10);
    bench.fetch(b3, 10);
    CHECK(chosen(bench, "b", 10) == 2);
    bench.metadata.brokers[b2].fenced = true;
    CHECK(chosen(bench, "b", 10) == kLeader);
  }
  SECTION("a follower sends nobody anywhere") {
    bench.elect(b2, 3, {b2});
    CHECK(chosen(bench, "b", 5) == kLeader);
  }
}

}  // namespace kafkasim::test
