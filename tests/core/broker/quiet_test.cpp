// Partitions without news: a leader does not look at them with each fetch, and nothing that fetches say is lost by
// that.
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {

// A leader skips idle partitions when it handles a fetch. It must still know the fetch times of their followers.
TEST_CASE("when an idle partition gets a record, its leader knows when each follower was last caught up (R2.15)",
          "[broker][fetcher]") {
  Cluster cluster{3};
  cluster.start();
  cluster.run_until(ms(10'000));
  cluster.freeze(3);
  cluster.run_until(ms(20'000));
  cluster.send(1, produce(Acks::leader, 1));
  const Partition& partition = *cluster.broker(1).partition(kOrders);
  const auto since_fetch = [&](std::int32_t broker) {
    const FollowerState& follower = partition.followers().at(BrokerId{broker});
    CHECK(follower.last_caught_up == follower.last_fetch_time);
    return cluster.now() - follower.last_fetch_time;
  };
  // An empty fetch waits 500 ms at the leader. The next fetch arrives two network hops later.
  CHECK(since_fetch(2) <= 500ms + 2 * kHop);
  CHECK(since_fetch(3) > 10s - 2 * kHop);
  CHECK(since_fetch(3) <= 10s + 500ms + 2 * kHop);
}

}  // namespace kafkasim::core::test
