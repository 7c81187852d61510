// What a coordinator forgets: old offsets, groups without any (R5.19); who leaves, and who never came back.
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

using namespace kafkasim;
using namespace kafkasim::core;

namespace {

BrokerConfig one_day_retention() {
  BrokerConfig config;
  config.offsets_retention = 24h;
  return config;
}

bool group_exists(const GroupBench& bench) { return bench.coordinator_.group(GroupBench::kGroup) != nullptr; }

}  // namespace

TEST_CASE("an Empty group without offsets is deleted by the next expiry check and restarts at generation 1 (S-14)") {
  GroupBench bench{one_day_retention()};
  bench.form({"a"});
  bench.leave("a");
  CHECK(bench.group().generation() == Generation{2});  // Becoming Empty starts a new generation.
  bench.until(10min - 1ns);
  CHECK(group_exists(bench));
  bench.until(10min);
  CHECK_FALSE(group_exists(bench));
  bench.enter("a");
  bench.until(10min + 6s);
  CHECK(bench.group().generation() == Generation{1});
}

TEST_CASE("a group survives if a member joins while its deletion is being written") {
  GroupBench bench{one_day_retention()};
  bench.form({"a"});
  bench.leave("a");
  bench.log_commits_at_once = false;
  bench.until(10min);
  REQUIRE(bench.pending_.size() == 1);
  const auto join = bench.enter("b");
  bench.write_done(ErrorCode::NONE);
  REQUIRE(group_exists(bench));
  bench.until(10min + 3s);
  REQUIRE(bench.replied(join) == kStart + 10min + 3s);
  CHECK(bench.reply<JoinGroupResponse>(join)->generation == Generation{3});
}

TEST_CASE("offsets of an Empty group expire together, counted from when it became empty (R5.19)") {
  GroupBench bench{one_day_retention()};
  bench.form({"a"});
  bench.commit(bench.id("a"), 1, 200);
  for (Duration at = 9s; at < 15min; at += 9s) {
    bench.until(at);
    bench.heartbeat("a", 1);
  }
  bench.leave("a");
  bench.until(24h + 10min);
  CHECK(bench.committed() == 200);  // a day after the commit
  bench.until(24h + 20min);
  CHECK(bench.committed() == -1);
  CHECK_FALSE(group_exists(bench));
}

TEST_CASE("a new coordinator does not load expired offsets") {
  GroupBench old{one_day_retention()};
  CHECK(old.error<OffsetCommitResponse>(old.commit("", -1, 7)) == "NONE");  // Without members, retention starts here.
  old.until(24h + 10min);
  CHECK(old.committed() == -1);
  GroupBench next;
  next.turn([](GroupCoordinator& it, Turn& t) { it.on_resigned(0, t); });
  next.turn([](GroupCoordinator& it, Turn& t) { it.on_elected(0, LeaderEpoch{2}, t); });
  next.turn([&](GroupCoordinator& it, Turn& t) { it.load(0, LeaderEpoch{2}, old.log_, t); });
  CHECK(next.committed() == -1);
  CHECK_FALSE(group_exists(next));
}

TEST_CASE("an initial rebalance ends with an empty group when the join of its only member times out (R5.14)") {
  BrokerConfig config;
  config.group_initial_rebalance_delay = 10min;
  GroupBench bench{config};
  const auto join = bench.enter("a");
  bench.until(5min - 1ns);
  CHECK(bench.group().state() == GroupState::preparing_rebalance);
  bench.until(5min);
  CHECK(bench.error<JoinGroupResponse>(join) == "UNKNOWN_MEMBER_ID");
  CHECK(bench.group().state() == GroupState::empty);
  CHECK(bench.group().generation() == Generation{1});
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
