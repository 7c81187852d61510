// How a group coordinator expires old offsets and groups without offsets (R5.19).
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::group_expiry_test {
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

TEST_CASE("an Empty group does not expire while a commit is being written (R5.19)", "[group]") {
  GroupBench bench{one_day_retention()};
  bench.until(10min - 1s);
  bench.log_commits_at_once = false;
  bench.commit("", -1, 7);
  bench.until(10min);  // The expiry check runs.
  CHECK(bench.pending_.size() == 1);
  bench.write_done(ErrorCode::NONE);
  CHECK(bench.committed() == 7);
}

TEST_CASE("a pending member id expires without effect after its group was deleted (KIP-394, R5.19)", "[group]") {
  GroupBench bench{one_day_retention()};
  bench.form({"a"});
  bench.leave("a");
  bench.until(10min - 5s);
  bench.join("b", "");  // The client never rejoins with its member id.
  bench.until(10min + 6s);
  CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
}

}  // namespace kafkasim::core::group_expiry_test
