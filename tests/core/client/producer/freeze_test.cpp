// A producer that resumes after a freeze reads one response from each socket before it checks for request timeouts
// (Selector.poll).
#include "tests/core/client/producer/bench.hpp"
#include "tests/support/catch.hpp"

namespace freeze_test {

using namespace kafkasim;
using namespace kafkasim::core;
using namespace kafkasim::core::bench;

namespace {
ProducerConfig non_idempotent() {
  ProducerConfig config;
  config.enable_idempotence = false;
  config.linger = 0ms;
  return config;
}
}  // namespace

TEST_CASE("a response that arrived during a freeze is accepted even after the request timeout") {
  Bench bench{non_idempotent(), 2};
  bench.lead(1, 2, 0);
  bench.send(1, PartitionChoice::partition(0));
  bench.run_to(50);
  bench.send(1, PartitionChoice::partition(1));
  bench.run_to(100);
  bench.story();
  for (const std::int32_t partition : {0, 1}) bench.send(1, PartitionChoice::partition(partition));
  bench.freeze_to(40'100);
  bench.run_to(41'000);
  CHECK(bench.story() ==
        "100 sent #3 t-0 to 1 try 0\n"
        "100 sent #4 t-1 to 2 try 0\n"
        "40100 acked #3 at 1\n"
        "40100 acked #4 at 1\n");
}

TEST_CASE("after a long freeze only the first response on a connection is read, and the other batches are duplicated") {
  Bench bench{non_idempotent()};
  bench.send(1);
  bench.run_to(100);
  bench.story();
  bench.send(1);
  bench.send(1);
  bench.freeze_to(40'100);
  bench.run_to(41'000);
  CHECK(bench.count("acked #2") == 1);
  CHECK(bench.count("error #3 REQUEST_TIMED_OUT retried") == 1);
  CHECK(bench.log() == std::vector<std::int64_t>{0, 1, 2, 2});
}

TEST_CASE("a freeze shorter than the request timeout causes no retry") {
  Bench bench{non_idempotent()};
  bench.send(1);
  bench.run_to(100);
  bench.story();
  bench.send(1);
  bench.send(1);
  bench.freeze_to(10'100);
  bench.run_to(11'000);
  CHECK(bench.count("acked") == 2);
  CHECK(bench.count("lost") == 0);
}

}  // namespace freeze_test
