// Rebalances that are delayed by missing metadata, or interrupted by a lost generation or coordinator.
#include <string>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::join_group_test {
namespace {

/// A group leader that has received the member list and needs new metadata to assign partitions to `other`.
FakeCluster leader_awaiting_metadata(const JoinGroupResponse::Member& other) {
  FakeCluster cluster{from_earliest()};
  cluster.logs[{kOther, 0}].leader = BrokerId{1};
  cluster.other_members = {other};
  std::string joins;
  while (!joins.contains("member=m1")) {
    cluster.poll(1ms);
    joins += cluster.take("JoinGroup->");
  }
  cluster.held = {"Metadata"};
  cluster.poll(200ms);
  return cluster;
}

}  // namespace

TEST_CASE("a JoinGroup response is ignored if the member was removed from the group meanwhile (C-45)", "[consumer]") {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  config.client.metadata_max_age = 2s;
  FakeCluster cluster = member(config);
  cluster.held = {"Heartbeat"};
  cluster.pass(3200ms);
  REQUIRE(cluster.take("Heartbeat->") == "Heartbeat->2 gen=1\n");
  cluster.logs[orders(2)].leader = BrokerId{1};  // A new partition: the member rejoins during the heartbeat.
  for (int i = 0; i < 25; ++i) cluster.poll(100ms);
  REQUIRE(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
  cluster.errors["Heartbeat"] = {ErrorCode::UNKNOWN_MEMBER_ID};
  cluster.release("Heartbeat");
  for (int i = 0; i < 10; ++i) cluster.poll(100ms);
  CHECK(cluster.take("JoinGroup->").starts_with("JoinGroup->2 member= range"));
}

TEST_CASE("a group leader assigns partitions once it has metadata for all members (ensureFreshMetadata)",
          "[consumer]") {
  const bool in_a_rack = GENERATE(false, true);
  JoinGroupResponse::Member other{"m0", {in_a_rack ? kOrdersTopic : kOther}};
  if (in_a_rack) other.details.rack = "a";
  FakeCluster cluster = leader_awaiting_metadata(other);
  CHECK(cluster.take("SyncGroup->").empty());
  cluster.release("Metadata");
  for (int i = 0; i < 5; ++i) cluster.poll(100ms);
  const std::string requests = cluster.take("Group->");
  CHECK(requests.contains("SyncGroup->2 gen=1 m0:"));
  CHECK(!requests.contains("JoinGroup"));  // The new metadata triggers no further rebalance.
}

TEST_CASE("a group leader rejoins if its coordinator fails before the assignment", "[consumer]") {
  FakeCluster cluster = leader_awaiting_metadata({"m0", {kOther}});
  cluster.kill(BrokerId{2});
  cluster.coordinator = BrokerId{3};
  cluster.poll(10ms);
  cluster.release("Metadata");
  for (int i = 0; i < 10; ++i) cluster.poll(100ms);
  CHECK(cluster.take("JoinGroup->3").contains("member=m1"));
}

TEST_CASE("a group leader that lost its generation keeps its member id when SyncGroup fails (C-45)") {
  FakeCluster cluster = leader_awaiting_metadata({"m0", {kOther}});
  cluster.held = {"Metadata", "Heartbeat"};
  cluster.pass(3200ms);  // A heartbeat is in flight.
  cluster.release("Metadata");
  for (int i = 0; i < 5; ++i) cluster.poll(100ms);
  cluster.errors["Heartbeat"] = {ErrorCode::ILLEGAL_GENERATION};
  cluster.errors["SyncGroup"] = {ErrorCode::UNKNOWN_MEMBER_ID};
  REQUIRE(cluster.take("SyncGroup->") != "");
  cluster.release("Heartbeat");
  for (int i = 0; i < 10; ++i) cluster.poll(100ms);
  CHECK(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
}

}  // namespace kafkasim::core::test::join_group_test
