// Cooperative and static members on the client's side (KIP-429, KIP-345; C-38, C-50, C-56).
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

ConsumerConfig cooperative() {
  ConsumerConfig config = from_earliest();
  config.partition_assignment_strategy = {"cooperative-sticky"};
  return config;
}

ConsumerConfig static_member() {
  ConsumerConfig config = from_earliest();
  config.group_instance_id = "i1";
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

TEST_CASE("a static member sends no LeaveGroup on close() or after max.poll.interval.ms") {
  ConsumerConfig config = static_member();
  config.max_poll_interval = 8s;
  FakeCluster slow = member(config);
  slow.pass(12s);
  CHECK(slow.take("LeaveGroup").empty());
  CHECK(slow.consumer.member_state() == consumer::MemberState::unjoined);
  FakeCluster closing = member(config);
  closing.close();
  const std::string transcript = closing.take();
  CHECK(transcript.find("revoked orders-0 orders-1\n") != std::string::npos);
  CHECK(transcript.find("LeaveGroup") == std::string::npos);
}

TEST_CASE("a consumer that is frozen in a poll for longer than max.poll.interval.ms loses its partitions") {
  ConsumerConfig config = static_member();
  config.max_poll_interval = 8s;
  FakeCluster cluster = member(config);
  cluster.start_poll(100ms);
  cluster.freeze(12s);
  cluster.poll(10ms);
  const std::string transcript = cluster.take();
  CHECK(transcript.find("lost orders-0 orders-1\n") != std::string::npos);
  CHECK(transcript.find("JoinGroup->2 member= ") != std::string::npos);  // A new member with the same instance id.
}

TEST_CASE("a static member that is fenced in a heartbeat throws at its next poll (C-50)") {
  FakeCluster cluster = member(static_member());
  cluster.errors["Heartbeat"] = {ErrorCode::FENCED_INSTANCE_ID};
  cluster.pass(4s);
  CHECK(cluster.poll(100ms) == "throws FencedInstanceIdException");
  CHECK(cluster.take("LeaveGroup").empty());
}

TEST_CASE("a static member that is fenced in a commit throws at every later call") {
  ConsumerConfig config = static_member();
  config.enable_auto_commit = false;
  FakeCluster cluster = member(config);
  cluster.errors["OffsetCommit"] = {ErrorCode::FENCED_INSTANCE_ID};
  cluster.commit_async(1);
  cluster.pass(10ms);
  cluster.poll(10ms);
  CHECK(cluster.take("call") == "call 1 throws FencedInstanceIdException\n");
  CHECK(cluster.poll(10ms) == "throws FencedInstanceIdException");
  cluster.commit_sync(2);
  CHECK(cluster.take("call") == "call 2 throws FencedInstanceIdException\n");
}

}  // namespace
}  // namespace kafkasim::core::test
