// What time, the log and the partitions cause at a transaction coordinator afterwards.
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::transaction_bench {

TEST_CASE("a transaction that nobody ends is aborted by the first sweep after its time-out (R4.16)",
          "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders});
  SECTION("at the coordinator that has seen its beginning") {}
  SECTION("at the next one") {
    bench.resign();
    bench.until(20s);
    bench.load();
  }
  bench.until(70s - 1ns);
  CHECK(bench.state() == "Ongoing 1000/0");
  bench.until(70s);
  CHECK(bench.state() == "PrepareAbort 1000/1");
}

TEST_CASE("a transactional id that has expired does not come back with the next coordinator (R4.18)",
          "[transaction][later]") {
  BrokerConfig config;
  config.transactional_id_expiration = 2h;
  Bench bench{2, config};
  bench.init();
  bench.until(2h - 1ns);
  REQUIRE(bench.state() == "Empty 1000/0");
  bench.until(2h);
  CHECK(bench.state() == "unknown");
  bench.resign();
  bench.load();
  CHECK(bench.state() == "unknown");
}

TEST_CASE("who waits for the log of a coordinator that moves is told (R4.8)", "[transaction][later]") {
  Bench bench{2};
  bench.logs_at_once = false;
  const std::uint32_t begun = bench.init();
  REQUIRE(bench.said(begun).empty());
  bench.resign();
  CHECK(bench.said(begun) == "NOT_COORDINATOR");
}

TEST_CASE("a transaction is over when all its partitions have the marker and the log has that (R4.14)",
          "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders, kStock});
  CHECK(bench.said(bench.end(true)) == "NONE");
  bench.marked(kOrders);
  CHECK(bench.state() == "PrepareCommit 1000/1");
  SECTION("the log takes it") {}
  SECTION("the log refuses it: it is written again when the sender of markers wakes") {
    bench.logs_at_once = false;
    bench.marked(kStock);
    bench.answer_log(ErrorCode::NOT_ENOUGH_REPLICAS);
    CHECK(bench.state() == "PrepareCommit 1000/1");
    REQUIRE(bench.coordinator.has_unlogged_completions());
    bench.logs_at_once = true;
    bench.turn([&](Turn& t) { bench.coordinator.retry_completions(t); });
  }
  bench.marked(kStock);
  CHECK(bench.state() == "CompleteCommit 1000/1");
}

TEST_CASE("the next coordinator ends the abort of nothing that is decided, once (KIP-890)", "[transaction][later]") {
  Bench bench{2};
  bench.init();
  bench.logs_at_once = false;
  bench.end(false);
  bench.answer_log(ErrorCode::NONE);
  REQUIRE(bench.state() == "PrepareAbort 1000/1");
  bench.answer_log(ErrorCode::NOT_ENOUGH_REPLICAS);
  bench.resign();
  bench.load();
  bench.turn([&](Turn& t) { bench.coordinator.retry_completions(t); });  // that was due before it resigned
  REQUIRE(bench.held() == 1);
  bench.answer_log(ErrorCode::NONE);
  CHECK(bench.state() == "CompleteAbort 1000/1");
}

TEST_CASE("what another coordinator has ended at one partition gets no more markers at the others (R4.14, R4.15)",
          "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders, kStock});
  bench.end(true);
  CHECK(bench.marked(kOrders, ErrorCode::NOT_LEADER_OR_FOLLOWER));
  CHECK(bench.coordinator.needs_marker(bench.order));
  CHECK_FALSE(bench.marked(kOrders, ErrorCode::TRANSACTION_COORDINATOR_FENCED));
  CHECK_FALSE(bench.coordinator.needs_marker(bench.order));
}

TEST_CASE("each transaction that times out raises the epoch once, also when the log refuses that at first (R4.16)",
          "[transaction][later]") {
  Bench bench{0};
  bench.begin({kOrders});
  bench.logs_at_once = false;
  bench.until(70s);
  CHECK(bench.state() == "Ongoing 1000/1");
  bench.answer_log(ErrorCode::NOT_ENOUGH_REPLICAS);
  bench.until(80s);
  CHECK(bench.state() == "Ongoing 1000/1");
  bench.answer_log(ErrorCode::NONE);
  bench.logs_at_once = true;
  bench.marked(kOrders);
  REQUIRE(bench.state() == "CompleteAbort 1000/1");
  bench.begin({kOrders});
  CHECK(bench.state() == "Ongoing 1000/2");
  bench.until(150s);
  CHECK(bench.state() == "PrepareAbort 1000/3");
}

TEST_CASE("who was fenced by a time-out does not come back, whatever epoch it had before (KIP-360)",
          "[transaction][later]") {
  Bench bench{0};
  bench.init();
  bench.init(0);
  bench.add({kOrders});
  bench.until(70s);
  bench.marked(kOrders);
  REQUIRE(bench.state() == "CompleteAbort 1000/2");
  for (const int epoch : {0, 1}) CHECK(bench.said(bench.init(epoch)) == "PRODUCER_FENCED");
  CHECK(bench.said(bench.init(2)) == "NONE");
}

}  // namespace kafkasim::core::transaction_bench
