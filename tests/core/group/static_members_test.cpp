// Static members at the coordinator (KIP-345, KIP-814; R5.16).
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core {
namespace {

using State = GroupStateChanged::State;

/// Two static members in generation 1 with the same rebalance timeout. Member a is the leader and owns orders-0.
GroupBench formed(Duration rebalance_timeout = 300s) {
  GroupBench bench;
  bench.enter_static("a", "i1", rebalance_timeout);
  bench.enter_static("b", "i2", rebalance_timeout);
  bench.until(6s);
  bench.sync("a", 1, {{bench.id("a"), {{GroupBench::kOrders, 0}}}, {bench.id("b"), {{GroupBench::kOrders, 1}}}});
  bench.sync("b", 1);
  REQUIRE(bench.group().state() == State::stable);
  return bench;
}

TEST_CASE("a static member joins with its first JoinGroup, and its member id starts with its instance id", "[group]") {
  GroupBench bench;
  const std::uint32_t join = bench.enter_static("a", "i1");
  CHECK(bench.error<JoinGroupResponse>(join).empty());  // parked, no MEMBER_ID_REQUIRED
  bench.until(3s);
  CHECK(bench.reply<JoinGroupResponse>(join)->member_id == "i1-1");
}

TEST_CASE("a restarted static member keeps its assignment, and the old process is fenced", "[group]") {
  GroupBench bench = formed();
  const std::size_t changes = bench.changes_.size();
  const std::uint32_t join = bench.enter_static("b2", "i2");
  REQUIRE(bench.reply<JoinGroupResponse>(join) != nullptr);
  CHECK(bench.reply<JoinGroupResponse>(join)->generation == Generation{1});
  CHECK(bench.reply<JoinGroupResponse>(join)->members.empty());
  CHECK(bench.reply<SyncGroupResponse>(bench.sync("b2", 1))->assignment == Assignment{{GroupBench::kOrders, 1}});
  CHECK(bench.error<HeartbeatResponse>(bench.heartbeat("b", 1)) == "FENCED_INSTANCE_ID");
  CHECK(bench.error<HeartbeatResponse>(bench.heartbeat("b2", 1)) == "NONE");
  CHECK(bench.changes_.size() == changes);  // no rebalance
}

TEST_CASE("a restarted static leader gets the member list and skips the assignment (KIP-814)", "[group]") {
  GroupBench bench = formed();
  const JoinGroupResponse* reply = bench.reply<JoinGroupResponse>(bench.enter_static("a2", "i1"));
  REQUIRE(reply != nullptr);
  CHECK(reply->leader == reply->member_id);
  CHECK(reply->members.size() == 2);
  CHECK(reply->skip_assignment);
}

TEST_CASE("the old process stays the member if the new member id cannot be written", "[group]") {
  GroupBench bench = formed();
  bench.log_commits_at_once = false;
  const std::uint32_t join = bench.enter_static("b2", "i2");
  CHECK(bench.error<JoinGroupResponse>(join).empty());
  bench.write_done(ErrorCode::NOT_ENOUGH_REPLICAS);
  CHECK(bench.error<JoinGroupResponse>(join) == "COORDINATOR_NOT_AVAILABLE");
  bench.log_commits_at_once = true;
  CHECK(bench.error<HeartbeatResponse>(bench.heartbeat("b", 1)) == "NONE");
}

TEST_CASE("a static member that restarts during CompletingRebalance triggers a new rebalance", "[group]") {
  GroupBench bench;
  bench.enter_static("a", "i1");
  bench.enter_static("b", "i2");
  bench.until(6s);
  const std::uint32_t sync = bench.sync("b", 1);
  bench.enter_static("b2", "i2");
  CHECK(bench.error<SyncGroupResponse>(sync) == "FENCED_INSTANCE_ID");
  CHECK(bench.group().state() == State::preparing_rebalance);
}

TEST_CASE("a static member that misses a join phase stays in the group until its session expires", "[group]") {
  GroupBench bench = formed(8s);
  bench.enter("c", 8s);
  bench.join("a", bench.id("a"), 8s);
  bench.until(14s);  // 8 s after the join phase began
  CHECK(bench.group().state() == State::completing_rebalance);
  CHECK(bench.group().members().size() == 3);
  CHECK(bench.group().generation() == Generation{2});
  // The member restarts in time and gets its assignment. The coordinator still expects a SyncGroup from the old member
  // id, as recorded from Kafka.
  bench.sync("a", 2);
  bench.sync("c", 2);
  CHECK(bench.error<JoinGroupResponse>(bench.enter_static("b2", "i2", 8s)) == "NONE");
  bench.sync("b2", 2);
  CHECK(bench.group().state() == State::stable);
  bench.until(22s);
  CHECK(bench.group().state() == State::preparing_rebalance);
  CHECK(bench.group().reason() == RebalanceReason::pending_sync);
}

TEST_CASE("a join phase does not complete while the group has only absent static members", "[group]") {
  GroupBench bench = formed(8s);
  bench.enter("c", 8s);
  bench.leave("c");
  CHECK(bench.group().state() == State::preparing_rebalance);
  bench.until(15s);
  CHECK(bench.group().state() == State::preparing_rebalance);
  CHECK(bench.group().generation() == Generation{1});
  bench.until(17s);  // The sessions of 10 s have expired.
  CHECK(bench.group().state() == State::empty);
}

TEST_CASE("an admin client removes a static member by its instance id alone", "[group]") {
  GroupBench bench = formed();
  const auto leave = [&bench](const std::string& instance) {
    bench.turn([&](GroupCoordinator& it, Turn& t) { it.on_leave({99, 0}, {GroupBench::kGroup, {{"", instance}}}, t); });
    return bench.reply<LeaveGroupResponse>(99)->members.front();
  };
  CHECK(leave("i9") == ErrorCode::UNKNOWN_MEMBER_ID);
  CHECK(leave("i2") == ErrorCode::NONE);
  CHECK(bench.group().members().size() == 1);
}

TEST_CASE("a full group rejects a restarted static member", "[group]") {
  BrokerConfig config;
  config.group_max_size = 1;
  GroupBench bench{config};
  bench.enter_static("a", "i1");
  bench.until(3s);
  bench.sync("a", 1);
  CHECK(bench.error<JoinGroupResponse>(bench.enter_static("a2", "i1")) == "GROUP_MAX_SIZE_REACHED");
}

TEST_CASE("a group of eager and cooperative members selects a protocol that all support", "[group]") {
  struct Row {
    std::vector<std::string> first, second;
    std::string protocol;
  };
  const Row rows[] = {
      {{"range", "cooperative-sticky"}, {"range"}, "range"},  // during the first rolling restart
      {{"cooperative-sticky", "range"}, {"cooperative-sticky", "range"}, "cooperative-sticky"},
      // during the second rolling restart
      {{"cooperative-sticky"}, {"cooperative-sticky", "range"}, "cooperative-sticky"},
      {{"cooperative-sticky"}, {"range"}, ""},  // one restart instead of two
  };
  for (const Row& row : rows) {
    GroupBench bench;
    for (const auto& [client, protocols] : {std::pair{"a", row.first}, std::pair{"b", row.second}}) {
      const auto* response = bench.reply<JoinGroupResponse>(bench.join(client, "", 300s, protocols));
      if (response->error == ErrorCode::MEMBER_ID_REQUIRED) bench.join(client, response->member_id, 300s, protocols);
      if (row.protocol.empty() && client == std::string{"b"})
        CHECK(response->error == ErrorCode::INCONSISTENT_GROUP_PROTOCOL);
    }
    bench.until(6s);
    if (!row.protocol.empty()) CHECK(bench.group().protocol() == row.protocol);
  }
}

}  // namespace
}  // namespace kafkasim::core
