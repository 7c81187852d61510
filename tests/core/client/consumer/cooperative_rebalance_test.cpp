// Cooperative rebalancing in the consumer (KIP-429; C-38).
#include <vector>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::cooperative_rebalance_test {
namespace {

ConsumerConfig cooperative() {
  ConsumerConfig config = from_earliest();
  config.partition_assignment_strategy = {"cooperative-sticky"};
  return config;
}

/// A member that owns orders-0 and orders-1, in a group that another member leads.
FakeCluster led_by_another(const ConsumerConfig& config) {
  FakeCluster cluster{config};
  cluster.assignment = Assignment{orders(0), orders(1)};
  cluster.append(orders(0), 1, 5);
  cluster.poll(1s);
  cluster.poll(100ms);
  cluster.take();
  return cluster;
}

}  // namespace

TEST_CASE("a cooperative member keeps consuming during a rebalance and revokes only the partitions that move") {
  FakeCluster cluster = led_by_another(cooperative());
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(4s);
  cluster.held = {"JoinGroup"};
  cluster.append(orders(0), 1, 2);
  CHECK(cluster.poll(1s) == "orders-0 5..6");
  cluster.append(orders(0), 1, 2);
  CHECK(cluster.poll(1s) == "orders-0 7..8");  // The JoinGroup request is still pending.
  CHECK(cluster.take("ed ").empty());          // neither revoked nor assigned
  cluster.commit_sync(1);
  CHECK(cluster.take("call") == "call 1 throws RebalanceInProgressException\n");

  cluster.assignment = Assignment{orders(0)};
  cluster.release("JoinGroup");
  for (int i = 0; i < 5; ++i) cluster.poll(100ms);
  CHECK(cluster.take("ed ") == "revoked orders-1\nassigned gen=2 beside orders-0\nassigned gen=3 beside orders-0\n");
  CHECK(cluster.consumer.assignment() == std::vector{orders(0)});
}

TEST_CASE("a cooperative member that keeps all its partitions joins only once") {
  FakeCluster cluster = led_by_another(cooperative());
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.assignment = Assignment{orders(0), orders(1), orders(2)};
  cluster.pass(4s);
  for (int i = 0; i < 5; ++i) cluster.poll(100ms);
  CHECK(cluster.take("ed ") == "assigned gen=2 orders-2 beside orders-0 orders-1\n");
}

TEST_CASE("a member uses the eager protocol if any of its assignors is eager (C-38)") {
  ConsumerConfig config = cooperative();
  config.partition_assignment_strategy = {"cooperative-sticky", "range"};
  FakeCluster cluster = led_by_another(config);
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(4s);
  for (int i = 0; i < 3; ++i) cluster.poll(100ms);
  CHECK(cluster.take("ed ") == "revoked orders-0 orders-1\nassigned gen=2 orders-0 orders-1\n");
}

TEST_CASE("a cooperative member that was removed from the group loses all its partitions") {
  FakeCluster cluster = led_by_another(cooperative());
  cluster.errors["Heartbeat"] = {ErrorCode::UNKNOWN_MEMBER_ID};
  cluster.pass(4s);
  cluster.held = {"JoinGroup"};
  cluster.poll(100ms);
  CHECK(cluster.take("orders-1") == "lost orders-0 orders-1\n");
}

}  // namespace kafkasim::core::test::cooperative_rebalance_test
