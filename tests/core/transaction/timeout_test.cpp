// Transaction timeouts and the expiration of transactional ids at the coordinator (R4.16, R4.18).
#include "tests/core/transaction/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::transaction_bench {

TEST_CASE("an open transaction is aborted by the first check after its timeout (R4.16)", "[transaction]") {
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

TEST_CASE("an expired transactional id stays deleted after a coordinator failover (R4.18)", "[transaction]") {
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

TEST_CASE("a transaction timeout bumps the epoch once, even if the first log write fails (R4.16)", "[transaction]") {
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
          "[transaction]") {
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
