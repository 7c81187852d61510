// Static membership in the consumer (KIP-345; C-50, C-56).
#include <string>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::static_membership_test {
namespace {

ConsumerConfig static_member() {
  ConsumerConfig config = from_earliest();
  config.group_instance_id = "i1";
  return config;
}

}  // namespace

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
  CHECK(transcript.contains("revoked orders-0 orders-1\n"));
  CHECK(!transcript.contains("LeaveGroup"));
}

TEST_CASE("a consumer that is frozen in a poll for longer than max.poll.interval.ms loses its partitions") {
  ConsumerConfig config = static_member();
  config.max_poll_interval = 8s;
  FakeCluster cluster = member(config);
  cluster.start_poll(100ms);
  cluster.freeze(12s);
  cluster.poll(10ms);
  const std::string transcript = cluster.take();
  CHECK(transcript.contains("lost orders-0 orders-1\n"));
  CHECK(transcript.contains("JoinGroup->2 member= "));  // A new member with the same instance id.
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

}  // namespace kafkasim::core::test::static_membership_test
