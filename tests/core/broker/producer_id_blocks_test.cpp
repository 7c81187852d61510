// When a broker asks the controller again for a block of producer ids (R4.1).
#include <algorithm>
#include <string>

#include "tests/core/broker/cluster.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::producer_id_blocks_test {
namespace {

std::ptrdiff_t block_requests(const Cluster& cluster) {
  return std::ranges::count_if(cluster.to_controller,
                               [](const std::string& line) { return line.contains("AllocateProducerIds"); });
}

}  // namespace

TEST_CASE("a broker backs off for 50 ms after the controller rejects AllocateProducerIds (R4.1)", "[broker][ids]") {
  Cluster cluster{1};
  cluster.controller().id_errors = {ErrorCode::STALE_BROKER_EPOCH};
  cluster.start();
  cluster.run_until(ms(1000));
  for (const int expected : {1, 1, 1, 2}) {
    cluster.send(1, InitProducerIdRequest{});
    cluster.run_for(20ms);
    CHECK(block_requests(cluster) == expected);
  }
}

TEST_CASE("after AllocateProducerIds has timed out, the next InitProducerId triggers a new request (R4.1)",
          "[broker][ids]") {
  Cluster cluster{1};
  cluster.start();
  cluster.run_until(ms(1000));
  cluster.freeze(kController.value());
  cluster.send(1, InitProducerIdRequest{});
  cluster.run_for(60060ms);  // The second request, sent at 31.05 s, has also timed out.
  const auto requests_before = block_requests(cluster);
  cluster.send(1, InitProducerIdRequest{});
  cluster.run_for(100ms);
  CHECK(block_requests(cluster) == requests_before + 1);
}

}  // namespace kafkasim::core::test::producer_id_blocks_test
