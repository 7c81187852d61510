// How a consumer continues to fetch when a partition's leader changes or is unreachable.
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::fetch_retry_test {

TEST_CASE("a partition keeps its place in the fetch order when the old leader names the new one (C-9, KIP-951)",
          "[consumer]") {
  FakeCluster cluster = member();
  cluster.append(orders(1), 1, 1);
  REQUIRE(cluster.poll(1s) == "orders-1 0..0");  // orders-1 moves to the end of the fetch order.
  cluster.logs[orders(0)].leader = BrokerId{3};
  cluster.logs[orders(0)].epoch = LeaderEpoch{1};
  cluster.append(orders(0), 1, 1);
  CHECK(cluster.poll(3s) == "orders-0 5..5");
  CHECK(cluster.take("Fetch->3 orders-0@5") == "Fetch->3 orders-0@5/e1 orders-1@1/e0\n");
}

TEST_CASE("a poll that can reach no leader checks again after retry.backoff.ms (C-2)", "[consumer]") {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  config.heartbeat_interval = 40s;
  config.client.reconnect_backoff = config.client.reconnect_backoff_max = 2s;
  FakeCluster cluster{config};
  cluster.logs[orders(1)].leader = BrokerId{1};
  cluster.append(orders(0), 1, 1);
  REQUIRE(cluster.poll(1s) == "orders-0 0..0");
  cluster.down = {BrokerId{1}};
  cluster.kill(BrokerId{1});
  cluster.start_poll(30s);
  cluster.pass(1s);
  cluster.down.clear();
  cluster.append(orders(0), 1, 1);
  cluster.pass(4s);
  CHECK_FALSE(cluster.in_poll);
}

}  // namespace kafkasim::core::test::fetch_retry_test
