// What time, the log and the partitions cause at a transaction coordinator afterwards.
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::transaction_bench {

TEST_CASE("an open transaction is aborted by the first check after its timeout (R4.16)", "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders});
  SECTION("on the coordinator that started it") {}
  SECTION("after a coordinator failover") {
    bench.resign();
    bench.until(20s);
    bench.load();
  }
  bench.until(70s - 1ns);
  CHECK(bench.state() == "Ongoing 1000/0");
  bench.until(70s);
  CHECK(bench.state() == "PrepareAbort 1000/1");
}

TEST_CASE("an expired transactional id stays deleted after a coordinator failover (R4.18)", "[transaction][later]") {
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

TEST_CASE("a request that waits for a log write fails when the coordinator resigns (R4.8)", "[transaction][later]") {
  Bench bench{2};
  bench.logs_at_once = false;
  const std::uint32_t ticket = bench.init();
  REQUIRE(bench.response_error(ticket).empty());
  bench.resign();
  CHECK(bench.response_error(ticket) == "NOT_COORDINATOR");
}

TEST_CASE("a transaction completes when all markers and the final state are written (R4.14)", "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders, kStock});
  CHECK(bench.response_error(bench.end(true)) == "NONE");
  bench.answer_marker(kOrders);
  CHECK(bench.state() == "PrepareCommit 1000/1");
  SECTION("the final write succeeds") {}
  SECTION("the final write fails and is retried when the marker sender wakes up") {
    bench.logs_at_once = false;
    bench.answer_marker(kStock);
    bench.answer_log(ErrorCode::NOT_ENOUGH_REPLICAS);
    CHECK(bench.state() == "PrepareCommit 1000/1");
    REQUIRE(bench.coordinator.has_unlogged_completions());
    bench.logs_at_once = true;
    bench.turn([&](Turn& t) { bench.coordinator.retry_completions(t); });
  }
  bench.answer_marker(kStock);
  CHECK(bench.state() == "CompleteCommit 1000/1");
}

TEST_CASE("a new coordinator completes the prepared abort of an empty transaction once (KIP-890)",
          "[transaction][later]") {
  Bench bench{2};
  bench.init();
  bench.logs_at_once = false;
  bench.end(false);
  bench.answer_log(ErrorCode::NONE);
  REQUIRE(bench.state() == "PrepareAbort 1000/1");
  bench.answer_log(ErrorCode::NOT_ENOUGH_REPLICAS);
  bench.resign();
  bench.load();
  bench.turn([&](Turn& t) { bench.coordinator.retry_completions(t); });  // This retry was due before the failover.
  REQUIRE(bench.held() == 1);
  bench.answer_log(ErrorCode::NONE);
  CHECK(bench.state() == "CompleteAbort 1000/1");
}

TEST_CASE("a coordinator that is fenced at one partition sends no more markers to the others (R4.14, R4.15)",
          "[transaction][later]") {
  Bench bench{2};
  bench.begin({kOrders, kStock});
  bench.end(true);
  CHECK(bench.answer_marker(kOrders, ErrorCode::NOT_LEADER_OR_FOLLOWER));
  CHECK(bench.coordinator.needs_marker(bench.order));
  CHECK_FALSE(bench.answer_marker(kOrders, ErrorCode::TRANSACTION_COORDINATOR_FENCED));
  CHECK_FALSE(bench.coordinator.needs_marker(bench.order));
}

TEST_CASE("a transaction timeout bumps the epoch once, even if the first log write fails (R4.16)",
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
  bench.answer_marker(kOrders);
  REQUIRE(bench.state() == "CompleteAbort 1000/1");
  bench.begin({kOrders});
  CHECK(bench.state() == "Ongoing 1000/2");
  bench.until(150s);
  CHECK(bench.state() == "PrepareAbort 1000/3");
}

TEST_CASE("a producer that was fenced by a timeout cannot reinitialize with any earlier epoch (KIP-360)",
          "[transaction][later]") {
  Bench bench{0};
  bench.init();
  bench.init(0);
  bench.add({kOrders});
  bench.until(70s);
  bench.answer_marker(kOrders);
  REQUIRE(bench.state() == "CompleteAbort 1000/2");
  for (const int epoch : {0, 1}) CHECK(bench.response_error(bench.init(epoch)) == "PRODUCER_FENCED");
  CHECK(bench.response_error(bench.init(2)) == "NONE");
}

}  // namespace kafkasim::core::transaction_bench
