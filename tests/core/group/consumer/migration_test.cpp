// The conversion of a classic group to a consumer group, and back (R5.26).
#include "tests/core/group/consumer/consumer_group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core {

TEST_CASE("the first consumer protocol member upgrades a group, and the last one downgrades it", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.form({"old"});
  bench.add("new");
  CHECK(bench.summary().type == GroupType::consumer);
  CHECK(bench.summary().epoch == 2);
  CHECK(bench.error<HeartbeatResponse>(bench.heartbeat("old", 1)) == "REBALANCE_IN_PROGRESS");
  CHECK(bench.reply<JoinGroupResponse>(bench.rejoin("old"))->generation == Generation{2});
  CHECK(bench.reply<SyncGroupResponse>(bench.sync("old", 2))->assignment.size() == 2);
  bench.fail_over();
  CHECK(bench.summary().classic_members == 1);
  bench.beat("new", kLeaveEpoch);
  CHECK(bench.group().state() == GroupState::preparing_rebalance);
  CHECK(bench.reply<JoinGroupResponse>(bench.rejoin("old"))->generation == Generation{3});
  bench.fail_over();
  CHECK(bench.summary().type == GroupType::classic);
}

TEST_CASE("the migration policy applies only to a group that has members", "[consumer-group]") {
  BrokerConfig config;
  config.group_consumer_migration_policy = MigrationPolicy::disabled;
  ConsumerGroupBench bench{config};
  bench.form({"old"});
  bench.commit(bench.id("old"), 1, 7);
  CHECK(bench.add("new") == ErrorCode::GROUP_ID_NOT_FOUND);
  bench.leave("old");
  CHECK(bench.add("new") == ErrorCode::NONE);
  CHECK(bench.error<JoinGroupResponse>(bench.join("old", "")) == "MEMBER_ID_REQUIRED");
  CHECK(bench.summary().type == GroupType::consumer);
  bench.beat("new", kLeaveEpoch);
  CHECK(bench.error<JoinGroupResponse>(bench.join("old", "")) == "MEMBER_ID_REQUIRED");
  CHECK(bench.summary().type == GroupType::classic);
  CHECK(bench.committed() == 7);
}

TEST_CASE("a conversion that the log refuses is reverted", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.form({"old"});
  SECTION("upgrade") {
    const ClassicGroup before = bench.group();
    bench.log_commits_at_once = false;
    bench.send(ConsumerGroupBench::join_request("new"));
    bench.write_done(ErrorCode::NOT_ENOUGH_REPLICAS);
    CHECK(bench.group() == before);
    bench.until(16s);
    CHECK(bench.summary().members == 0);
  }
  SECTION("downgrade") {
    bench.add("new");
    bench.log_commits_at_once = false;
    bench.send({GroupBench::kGroup, "new", kLeaveEpoch});
    bench.write_done(ErrorCode::NOT_ENOUGH_REPLICAS);
    CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
    CHECK(bench.summary().members == 2);
  }
}

TEST_CASE("a classic group cannot be upgraded during its first rebalance", "[consumer-group]") {
  ConsumerGroupBench bench;
  const std::uint32_t parked = bench.enter("old");
  CHECK(bench.add("new") == ErrorCode::UNKNOWN_SERVER_ERROR);
  CHECK(bench.error<JoinGroupResponse>(parked) == "REBALANCE_IN_PROGRESS");
  CHECK(bench.summary().type == GroupType::classic);
}

}  // namespace kafkasim::core
