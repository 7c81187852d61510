// Partition reassignment: a broker deletes the replica that is moved away from it (R2.49).
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

/// Reassigns orders-0 to the first `count` of its replicas.
void shrink_replicas(Cluster& cluster, std::int32_t count) {
  PartitionRegistration partition = cluster.controller().image.partitions.at(kOrders);
  partition.replicas.resize(static_cast<std::size_t>(count));
  partition.isr = partition.replicas;
  partition.leader_epoch = LeaderEpoch{partition.leader_epoch.value() + 1};
  partition.partition_epoch = PartitionEpoch{partition.partition_epoch.value() + 1};
  cluster.commit(PartitionRecord{kOrders, partition});
}

// A cluster in which brokers 1 to 3 hold ten records of orders-0.
Cluster ten_records() {
  Cluster cluster{3};
  cluster.start();
  cluster.run_for(1s);
  cluster.send(1, produce(Acks::all, 1, 30s, 10));
  cluster.run_for(2s);
  return cluster;
}

}  // namespace

TEST_CASE("a removed replica is deleted, and a fetch that waits for it fails", "[broker]") {
  Cluster cluster = ten_records();
  const int fetch = cluster.send(3, consume(10, 60s));
  cluster.run_for(100ms);
  CHECK_FALSE(cluster.reply(fetch));
  shrink_replicas(cluster, 2);
  cluster.run_for(1s);
  CHECK(cluster.broker(3).partition(kOrders) == nullptr);
  CHECK_FALSE(cluster.broker(3).disk().replicas.contains(kOrders));
  CHECK(cluster.answer<FetchResponse>(fetch).partitions.front().error == ErrorCode::NOT_LEADER_OR_FOLLOWER);
  cluster.fetches.clear();
  cluster.send(1, produce(Acks::all, 2));
  cluster.run_for(2s);
  CHECK(cluster.broker(2).partition(kOrders)->log().log_end() == Offset{11});
}

TEST_CASE("a broker that was down during a reassignment deletes its removed replica at startup", "[broker]") {
  Cluster cluster = ten_records();
  cluster.crash(3);
  shrink_replicas(cluster, 2);
  CHECK(cluster.disks.at(BrokerId{3}).replicas.contains(kOrders));
  cluster.restart(3);
  cluster.run_for(20s);
  CHECK(cluster.broker(3).partition(kOrders) == nullptr);
  CHECK_FALSE(cluster.broker(3).disk().replicas.contains(kOrders));
}

}  // namespace kafkasim::core::test
