// Pattern subscriptions: the metadata lists the topics, and a new matching topic makes the member rejoin (C-40).
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {

TEST_CASE("a pattern subscription covers existing topics and finds new ones at a metadata refresh") {
  ConsumerConfig config = from_earliest();
  config.client.metadata_max_age = 5s;
  FakeCluster cluster{config, FakeCluster::Reads::pattern};
  cluster.poll(1s);
  CHECK(cluster.take("assigned") == "assigned gen=1 orders-0 orders-1\n");
  cluster.logs[{kOther, 0}].leader = BrokerId{1};
  cluster.poll(4s);
  CHECK(cluster.take("JoinGroup").empty());
  for (int i = 0; i < 4; ++i) cluster.poll(1s);
  CHECK(cluster.take("assigned") == "assigned gen=2 orders-0 orders-1 other-0\n");
}

TEST_CASE("a member accepts an assigned topic that only the group leader has discovered") {
  FakeCluster cluster{from_earliest(), FakeCluster::Reads::pattern};
  cluster.assignment = Assignment{orders(0), {kOther, 0}};  // The member does not know the other topic yet.
  cluster.poll(1s);
  CHECK(cluster.take("assigned") == "assigned gen=1 orders-0 other-0\n");
  CHECK(cluster.consumer.assignment().size() == 2);
}

}  // namespace kafkasim::core::test
