// What joins, syncs and commits cause in a group afterwards: session timers, answers to those who wait.
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::group_later_test {
namespace {

BrokerConfig one_day_retention() {
  BrokerConfig config;
  config.offsets_retention = 24h;
  return config;
}

}  // namespace

TEST_CASE("a member that rejoins gets the session timeout of its new request (R5.12, R5.14)", "[later]") {
  GroupBench bench;
  bench.form({"a"});  // Formed at 6 s, with a session timeout of 10 s.
  bench.join("a", bench.id("a"), 300s, {"range"}, 20s);
  bench.sync("a", 2);
  bench.until(26s - 1ns);
  CHECK(bench.group().state() == GroupState::stable);
  bench.until(26s);
  CHECK(bench.group().state() == GroupState::empty);
}

TEST_CASE("a pending SyncGroup fails when its rebalance is interrupted (R5.9, R5.11)", "[later]") {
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

TEST_CASE("a commit that is rejected during a rebalance does not renew the session (R5.14, R5.17)", "[later]") {
  GroupBench bench;
  bench.enter("a");
  bench.enter("b");
  bench.until(6s);
  bench.until(12s);
  CHECK(bench.error<OffsetCommitResponse>(bench.commit(bench.id("a"), 1, 5)) == "REBALANCE_IN_PROGRESS");
  bench.heartbeat("b", 1);
  bench.until(16s);
  CHECK(bench.group().member(bench.id("a")) == nullptr);
  CHECK(bench.group().member(bench.id("b")) != nullptr);
}

TEST_CASE("an Empty group does not expire while a commit is being written (R5.19)", "[later]") {
  GroupBench bench{one_day_retention()};
  bench.until(10min - 1s);
  bench.log_commits_at_once = false;
  bench.commit("", -1, 7);
  bench.until(10min);  // The expiry check runs.
  CHECK(bench.pending_.size() == 1);
  bench.write_done(ErrorCode::NONE);
  CHECK(bench.committed() == 7);
}

TEST_CASE("a pending member id expires without effect after its group was deleted (KIP-394, R5.19)", "[later]") {
  GroupBench bench{one_day_retention()};
  bench.form({"a"});
  bench.leave("a");
  bench.until(10min - 5s);
  bench.join("b", "");  // The client never rejoins with its member id.
  bench.until(10min + 6s);
  CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
}

TEST_CASE("JoinGroup fails if the first record of a new group is not committed in time (R5.4)", "[later]") {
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

}  // namespace kafkasim::core::group_later_test
