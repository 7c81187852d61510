// How a coordinator completes requests and transactions despite failed writes and failovers (R4.8, R4.14).
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::transaction_bench {

TEST_CASE("a request that waits for a log write fails when the coordinator resigns (R4.8)", "[transaction]") {
  Bench bench{2};
  bench.logs_at_once = false;
  const std::uint32_t ticket = bench.init();
  REQUIRE(bench.response_error(ticket).empty());
  bench.resign();
  CHECK(bench.response_error(ticket) == "NOT_COORDINATOR");
}

TEST_CASE("a transaction completes when all markers and the final state are written (R4.14)", "[transaction]") {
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

TEST_CASE("a new coordinator completes the prepared abort of an empty transaction once (KIP-890)", "[transaction]") {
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
          "[transaction]") {
  Bench bench{2};
  bench.begin({kOrders, kStock});
  bench.end(true);
  CHECK(bench.answer_marker(kOrders, ErrorCode::NOT_LEADER_OR_FOLLOWER));
  CHECK(bench.coordinator.needs_marker(bench.order));
  CHECK_FALSE(bench.answer_marker(kOrders, ErrorCode::TRANSACTION_COORDINATOR_FENCED));
  CHECK_FALSE(bench.coordinator.needs_marker(bench.order));
}

}  // namespace kafkasim::core::transaction_bench
