// Rebalance listeners that take time (C-51): which calls wait for a listener, and which calls a listener may make.
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

ConsumerConfig without_commits() {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  return config;
}

/// A member whose group begins to rebalance at its next heartbeat.
FakeCluster asked_to_rejoin() {
  FakeCluster cluster = member(without_commits());
  cluster.consumer.listen({.revoked = true, .assigned = true});
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(3100ms);
  cluster.take();
  return cluster;
}

}  // namespace

TEST_CASE("poll() blocks while the rebalance listener runs, and the listener can commit") {
  FakeCluster cluster = asked_to_rejoin();
  cluster.start_poll(30s);
  CHECK(cluster.take() == "revoked orders-0 orders-1\nlistener revoked\n");
  cluster.pass(2s);
  CHECK(cluster.in_poll);
  CHECK(cluster.take("JoinGroup").empty());
  CHECK(cluster.consumer.assignment().size() == 2);  // The member still owns its partitions.
  cluster.commit_sync(9);
  CHECK(cluster.take() == "OffsetCommit->2 gen=1 orders-0=5 orders-1=0\ncall 9 ok\n");
  cluster.listener_returned();
  cluster.pass(100ms);
  CHECK(cluster.take("listener") == "listener assigned\n");
  CHECK(cluster.in_poll);
  cluster.listener_returned();
  cluster.until_idle_call();
  CHECK_FALSE(cluster.in_poll);
}

TEST_CASE("unsubscribe() and close() wait for the rebalance listener before they leave the group") {
  FakeCluster cluster = member(without_commits());
  cluster.consumer.listen({.revoked = true, .assigned = false});
  const bool closes = GENERATE(false, true);
  if (closes)
    cluster.close();
  else
    cluster.unsubscribe();
  CHECK(cluster.take() == "revoked orders-0 orders-1\nlistener revoked\n");
  cluster.pass(1s);
  CHECK(cluster.take("LeaveGroup").empty());
  cluster.listener_returned();
  cluster.pass(1s);
  CHECK(cluster.take("LeaveGroup") == "LeaveGroup->2 member=m1\n");
  CHECK(cluster.consumer.closed() == closes);
}

TEST_CASE("close() during a rebalance listener takes effect after the listener returns") {
  FakeCluster cluster = asked_to_rejoin();
  cluster.start_poll(1s);
  cluster.close();
  CHECK_FALSE(cluster.consumer.closed());
  cluster.listener_returned();
  cluster.pass(5s);
  CHECK(cluster.consumer.closed());
}

}  // namespace kafkasim::core::test
