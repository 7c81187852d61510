// Fetching from the closest replica (KIP-392; C-13): where fetches go, and when they return to the leader.
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

ConsumerConfig in_a_rack() {
  ConsumerConfig config = from_earliest();
  config.client_rack = "b";
  config.client.metadata_max_age = 10s;
  return config;
}

/// A consumer of orders-0. Broker 1 is the leader and broker 2 is the closest replica.
FakeCluster rack_aware_consumer(const ConsumerConfig& config = in_a_rack()) {
  FakeCluster cluster{config, false};
  cluster.append(orders(0), 1, 5);
  cluster.closer[orders(0)] = BrokerId{2};
  return cluster;
}

TEST_CASE("the leader names a preferred read replica, and the same poll fetches from it") {
  FakeCluster cluster = rack_aware_consumer();
  CHECK(cluster.poll(1s) == "orders-0 0..4");
  CHECK(cluster.take("Fetch") == "Fetch->1 orders-0@0/e0\nFetch->2 orders-0@0/e0\nFetch->2 orders-0@5/e0\n");
  CHECK(cluster.consumer.reads_from(orders(0)) == BrokerId{2});
}

TEST_CASE("a consumer fetches from the leader again after metadata.max.age.ms") {
  FakeCluster cluster = rack_aware_consumer();
  cluster.poll(1s);
  cluster.poll(9s);
  cluster.take();
  cluster.poll(3s);
  CHECK(cluster.take("Fetch->1") == "Fetch->1 orders-0@5/e0\n");
  CHECK(cluster.consumer.reads_from(orders(0)) == BrokerId{2});
}

TEST_CASE("a consumer returns to the leader when its preferred replica is too far behind") {
  FakeCluster cluster = rack_aware_consumer();
  cluster.poll(1s);
  cluster.closer_end = 3;
  cluster.append(orders(0), 1, 5);
  cluster.take();
  cluster.closer.clear();
  CHECK(cluster.poll(1s) == "orders-0 5..9");
  CHECK(cluster.consumer.reads_from(orders(0)) == BrokerId{1});
}

TEST_CASE("a consumer drops its preferred replica when a fetch from it fails") {
  FakeCluster cluster = rack_aware_consumer();
  cluster.poll(1s);
  cluster.kill(BrokerId{2});
  cluster.closer.clear();
  cluster.append(orders(0), 1, 5);
  CHECK(cluster.poll(2s) == "orders-0 5..9");
  CHECK(cluster.consumer.reads_from(orders(0)) == BrokerId{1});
}

TEST_CASE("a consumer fetches from a new leader before it returns to its preferred replica") {
  FakeCluster cluster = rack_aware_consumer();
  cluster.poll(1s);
  cluster.logs[orders(0)].leader = BrokerId{3};
  cluster.logs[orders(0)].epoch = LeaderEpoch{1};
  cluster.take();
  cluster.poll(12s);  // The metadata expires.
  const std::string fetches = cluster.take("Fetch->");
  CHECK(fetches.contains("Fetch->3 orders-0@5/e1\nFetch->2 orders-0@5/e1\n"));
}

}  // namespace
}  // namespace kafkasim::core::test
