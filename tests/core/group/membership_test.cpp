// Members that join, rejoin and leave a group, and the responses to their pending requests.
#include <vector>

#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::membership_test {

TEST_CASE("a pending SyncGroup fails when its rebalance is interrupted (R5.9, R5.11)", "[group]") {
  GroupBench bench;
  bench.enter("a");
  bench.enter("b");
  bench.until(6s);
  const auto waiting = bench.sync("b", 1);
  REQUIRE(bench.replied(waiting) == kNever);
  SECTION("a new member joins") {
    bench.enter("c");
    CHECK(bench.error<SyncGroupResponse>(waiting) == "REBALANCE_IN_PROGRESS");
  }
  SECTION("the coordinator moves") {
    bench.turn([](GroupCoordinator& it, Turn& t) { it.on_resigned(0, t); });
    CHECK(bench.error<SyncGroupResponse>(waiting) == "NOT_COORDINATOR");
  }
}

TEST_CASE("JoinGroup fails if the first record of a new group is not committed in time (R5.4)", "[group]") {
  BrokerConfig long_delay;
  long_delay.group_initial_rebalance_delay = 10s;
  GroupBench bench{long_delay};
  bench.log_commits_at_once = false;
  const auto joined = bench.enter("a");
  bench.until(5s - 1ns);
  CHECK(bench.replied(joined) == kNever);
  bench.until(5s);
  CHECK(bench.error<JoinGroupResponse>(joined) == "COORDINATOR_NOT_AVAILABLE");
}

TEST_CASE("a LeaveGroup request removes several members and returns a result for each (R5.15)") {
  GroupBench bench;
  bench.form({"a", "b"});
  const auto rejoined = bench.rejoin("a");
  const MemberId pending = bench.reply<JoinGroupResponse>(bench.join("c", ""))->member_id;
  const LeaveGroupRequest request{GroupBench::kGroup, {{bench.id("a")}, {bench.id("b")}, {pending}, {"nobody"}}};
  bench.turn([&](GroupCoordinator& it, Turn& t) { it.on_leave({99, 0}, request, t); });
  const auto* reply = bench.reply<LeaveGroupResponse>(99);
  REQUIRE(reply != nullptr);
  CHECK(reply->members ==
        std::vector<ErrorCode>{ErrorCode::NONE, ErrorCode::NONE, ErrorCode::NONE, ErrorCode::UNKNOWN_MEMBER_ID});
  CHECK(bench.error<JoinGroupResponse>(rejoined) == "UNKNOWN_MEMBER_ID");  // Its JoinGroup was pending.
  CHECK(bench.group().state() == GroupState::empty);
  CHECK(bench.group().generation() == Generation{2});
}

TEST_CASE("a follower that rejoins with a newer generation in its subscription starts a rebalance (KIP-792)") {
  GroupBench bench;
  bench.form({"a", "b"});
  JoinGroupRequest request;
  request.group = GroupBench::kGroup;
  request.member_id = bench.id("b");
  request.client_id = "b";
  request.session_timeout = 10s;
  request.rebalance_timeout = 300s;
  request.protocols = {"range"};
  request.subscription = {GroupBench::kOrders};
  const auto rejoin = [&](std::uint32_t ticket) {
    bench.turn([&](GroupCoordinator& it, Turn& t) { it.on_join({ticket, 0}, JoinGroupRequest{request}, t); });
  };
  rejoin(98);
  CHECK(bench.error<JoinGroupResponse>(98) == "NONE");  // The subscription is unchanged.
  request.subscription_generation = Generation{1};
  rejoin(99);
  CHECK(bench.group().state() == GroupState::preparing_rebalance);
}

}  // namespace kafkasim::core::membership_test
