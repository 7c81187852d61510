// When a consumer commits automatically: periodically and before each rebalance (C-29).
#include <string>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::auto_commit_test {
namespace {

/// A member that has polled for ten seconds; its group rebalances at the next poll.
FakeCluster about_to_rejoin() {
  ConsumerConfig config = from_earliest();
  config.max_poll_interval = 8s;
  FakeCluster cluster = member(config);
  for (int i = 0; i < 3; ++i) {
    cluster.pass(3s);
    cluster.poll(100ms);
  }
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(3200ms);
  cluster.take();
  return cluster;
}

}  // namespace

TEST_CASE("a member waits for its auto-commit before it rejoins (C-29 b)", "[consumer]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  cluster.poll(500ms);
  CHECK(cluster.take("JoinGroup->").empty());
  cluster.release("OffsetCommit");
  cluster.poll(500ms);
  CHECK(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
}

TEST_CASE("an auto-commit without a response delays the rejoin by max.poll.interval.ms (C-29 b)", "[consumer]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  for (int i = 0; i < 38; ++i) cluster.poll(200ms);
  CHECK(cluster.take("JoinGroup->").empty());
  for (int i = 0; i < 5; ++i) cluster.poll(200ms);
  CHECK(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
}

TEST_CASE("an auto-commit that timed out does not replace the one before the next rebalance (C-29 b)", "[consumer]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  for (int i = 0; i < 43; ++i) cluster.poll(200ms);
  REQUIRE(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
  cluster.release("OffsetCommit");
  cluster.append(orders(0), 1, 2);
  REQUIRE(cluster.poll(1s) == "orders-0 5..6");
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(3200ms);
  cluster.take();
  cluster.poll(100ms);
  const std::string requests = cluster.take("->2");
  CHECK(requests.contains("OffsetCommit->2 gen=2 orders-0=7 orders-1=0\nJoinGroup->2"));
}

TEST_CASE("a poll that waits for records wakes up for each auto-commit (C-2, C-29 a)", "[consumer]") {
  ConsumerConfig config = from_earliest();
  config.fetch_max_wait = 60s;
  config.heartbeat_interval = 40s;
  FakeCluster cluster{config};
  cluster.with_times = true;
  cluster.poll(12s);
  CHECK(cluster.take("OffsetCommit->") ==
        "5010 OffsetCommit->2 gen=1 orders-0=0 orders-1=0\n"
        "10010 OffsetCommit->2 gen=1 orders-0=0 orders-1=0\n");
}

}  // namespace kafkasim::core::test::auto_commit_test
