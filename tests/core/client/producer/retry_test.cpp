// When a producer retries requests and batches, and when its requests time out.
#include <vector>

#include "tests/core/client/producer/bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::bench::retry_test {
namespace {

ProducerConfig without_linger(bool idempotent = false) {
  ProducerConfig config;
  config.enable_idempotence = idempotent;
  config.linger = 0ms;
  return config;
}

/// Stores one record, then makes broker 1 hold all requests. The bench's transcript starts at 100 ms.
void hold_after_one(Bench& bench) {
  bench.send(1);
  bench.run_to(100);
  bench.story();
  bench.mode(1, Mode::hold);
}

}  // namespace

TEST_CASE("InitProducerId is retried after retry.backoff.ms when the broker has no producer ids (P-37)", "[producer]") {
  Bench bench{without_linger(true)};
  bench.producer_ids = false;
  bench.send(1);
  bench.run_to(50);
  bench.producer_ids = true;
  bench.run_to(90);
  CHECK(bench.count("identity") == 0);
  bench.run_to(150);
  CHECK(bench.count("identity 7 epoch 0") == 1);
}

TEST_CASE("a blocked send() requests metadata until its topic exists (P-2)", "[producer]") {
  Bench bench{without_linger()};
  bench.topic_exists = false;
  bench.send(1);
  bench.run_to(1'000);
  REQUIRE(bench.producer.blocked());
  bench.topic_exists = true;
  bench.run_to(3'000);
  CHECK_FALSE(bench.producer.blocked());
  CHECK(bench.log() == std::vector<std::int64_t>{0});
}

TEST_CASE("no records are appended to a batch that waits for a retry (P-24)", "[producer]") {
  Bench bench{without_linger()};
  hold_after_one(bench);
  bench.send(1);
  bench.run_to(110);
  bench.answer(1, ErrorCode::NOT_ENOUGH_REPLICAS);
  bench.run_to(150);
  bench.send(1);
  bench.start(1);
  bench.run_to(1'000);
  CHECK(bench.log() == std::vector<std::int64_t>{0, 1, 2});
}

TEST_CASE("the sender thread wakes up for a request timeout while batches are queued (S-42)", "[producer]") {
  ProducerConfig config = without_linger();
  config.client.request_timeout = 1s;
  config.max_in_flight = 1;
  Bench bench{config};
  hold_after_one(bench);
  bench.send(1);
  bench.run_to(600);
  bench.send(400);  // three batches
  bench.run_to(1'099);
  CHECK(bench.count("timed out") == 0);
  bench.run_to(1'101);
  CHECK(bench.count("timed out") == 1);
}

TEST_CASE("the parts of a split batch get new sequence numbers after an epoch bump (P-23, P-40)", "[producer]") {
  Bench bench{without_linger(true)};
  hold_after_one(bench);
  bench.send(2);
  for (const std::int64_t at : {110, 120}) {  // The first split keeps the batch whole, as it fits batch.size.
    bench.run_to(at);
    bench.answer(1, ErrorCode::MESSAGE_TOO_LARGE);
  }
  bench.run_to(130);
  bench.answer(1, ErrorCode::UNKNOWN_PRODUCER_ID);
  bench.mode(1, Mode::up);
  bench.run_to(1'000);
  CHECK(bench.count("identity 7 epoch 1") == 1);
  CHECK(bench.log() == std::vector<std::int64_t>{0, 1, 2});
}

}  // namespace kafkasim::core::bench::retry_test
