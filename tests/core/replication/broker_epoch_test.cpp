// How a leader treats fetches from an earlier process of a broker (KIP-903).
#include "tests/core/replication/replicas.hpp"
#include "tests/support/catch.hpp"

namespace broker_epoch_test {

using namespace kafkasim;
using namespace kafkasim::test;

TEST_CASE("fetches with an old broker epoch are accepted until the new process is unfenced (KIP-903)",
          "[replication]") {
  Bench bench;
  bench.elect(b1, 1, {b1, b2});
  bench.metadata.brokers[b2].epoch = BrokerEpoch{2000};
  for (const bool fenced : {true, false}) {
    bench.metadata.brokers[b2].fenced = fenced;
    CHECK(bench.fetch(b2, 0).answer.error == (fenced ? ErrorCode::NONE : ErrorCode::NOT_LEADER_OR_FOLLOWER));
  }
}

}  // namespace broker_epoch_test
