// How a leader's proposed ISR change ends, and what it affects while it is pending (R2.25).
#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace isr_proposal_test {

using namespace kafkasim;
using namespace kafkasim::test;

TEST_CASE("metadata for an already acknowledged ISR change cancels a later proposal (R2.25)", "[replication]") {
  Bench bench;
  bench.elect(b1, 1, {b1, b2});
  bench.fetch(b3, 0);
  REQUIRE(bench.grant().committed);
  bench.produce(1);
  bench.fetch(b2, 1);
  bench.now += 31s;
  bench.fetch(b2, 1);
  REQUIRE(bench.partition.check_isr(bench.view()));  // The leader proposes an ISR without broker 3.
  bench.registration.isr = {b1, b2, b3};
  CHECK_FALSE(bench.partition.apply(bench.registration, bench.settings, bench.view()).ignored);
  CHECK_FALSE(bench.partition.pending());
  CHECK(bench.partition.check_isr(bench.view()));  // The leader repeats the proposal.
}

TEST_CASE("one fetch can both propose a follower for the ISR and advance the high watermark (R2.20, R2.27)",
          "[replication]") {
  Bench bench;
  bench.elect(b1, 1, {b1, b2, b3});
  bench.fetch(b3, 0);
  bench.elect(b1, 1, {b1, b2});
  bench.produce(2);
  bench.fetch(b2, 2);
  REQUIRE(bench.partition.high_watermark() == Offset{0});  // Broker 3 was recently caught up, so it counts.
  const auto joined = bench.fetch(b3, 2);
  CHECK(joined.isr_proposed);
  CHECK(joined.hw_moved);
  CHECK(bench.partition.high_watermark() == Offset{2});
}

TEST_CASE("an AlterPartition response without a change also completes the proposal (R2.25)", "[replication]") {
  Bench bench;
  bench.elect(b1, 1, {b1, b2});
  bench.fetch(b3, 0);
  const auto request = bench.partition.take_alter_request(broker_epoch(b1));
  REQUIRE(request);
  const auto outcome = bench.partition.on_alter_response(
      {kOrders, ErrorCode::NONE, b1, request->leader_epoch, {b1, b2}, request->partition_epoch}, bench.view());
  CHECK(outcome.committed);
  CHECK(bench.fetch(b3, 0).isr_proposed);
}

TEST_CASE("a follower that is proposed for the ISR counts towards min.insync.replicas after an append (R2.41)",
          "[replication]") {
  Bench bench;
  bench.settings.topic.min_insync_replicas = 2;
  bench.elect(b1, 1, {b1, b2});
  const auto done = bench.produce(1, Acks::all);
  bench.fetch(b2, 1);
  bench.elect(b1, 1, {b1});
  CHECK(bench.partition.check_produce(done.required_offset) == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  REQUIRE(bench.fetch(b2, 1).isr_proposed);
  CHECK(bench.partition.check_produce(done.required_offset) == ErrorCode::NONE);
}

}  // namespace isr_proposal_test
