// The rules of consumer groups that are newer than the cases in tests/golden, and their use of the log.
#include "tests/core/group/consumer/consumer_group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core {
namespace {

// Member a owns orders-0 and orders-1, and member b the other two. The epoch is 3, and the time 1 s.
void form_pair(ConsumerGroupBench& bench) {
  bench.add("a");
  bench.until(1s);
  bench.add("b");
  bench.beat("a");
  bench.beat("a");
  bench.beat("b");
}

}  // namespace

TEST_CASE("a partition moves only after its owner has acknowledged the revocation", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.add("a");
  CHECK(bench.epoch("a") == 2);
  bench.until(1s);
  bench.add("b");
  bench.beat("a");
  bench.beat("b");
  CHECK(bench.epoch("a") == 2);
  CHECK(bench.owned("a") == 2);
  CHECK(bench.owned("b") == 0);
  CHECK(*bench.coordinator_.owner(GroupBench::kGroup, {GroupBench::kOrders, 3}) == "a");
  bench.beat("a");
  bench.beat("b");
  CHECK(bench.epoch("a") == 3);
  CHECK(bench.owned("b") == 2);
  CHECK(bench.summary().state == GroupState::stable);
}

TEST_CASE("the first heartbeat after the assignment interval computes the target", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.add("a");
  bench.until(999ms);
  bench.add("b");
  CHECK(bench.epoch("b") == 2);
  bench.until(4s);
  CHECK(bench.summary().state == GroupState::assigning);
  bench.beat("a");
  CHECK(bench.summary().assignment_epoch == 3);
}

TEST_CASE("a known member may join again with epoch 0", "[consumer-group]") {
  ConsumerGroupBench bench;
  form_pair(bench);
  CHECK(bench.beat("b", 4) == ErrorCode::FENCED_MEMBER_EPOCH);
  CHECK(bench.add("b") == ErrorCode::NONE);
  CHECK(bench.owned("b") == 2);
  CHECK(bench.summary().epoch == 3);
}

TEST_CASE("a member revokes a topic that it no longer subscribes to before the next target", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.add("a");
  bench.exchange({.group = GroupBench::kGroup, .member_id = "a", .member_epoch = 2, .topics = std::vector<TopicId>{}});
  CHECK(bench.summary().state == GroupState::assigning);
  CHECK(bench.owned("a") == 0);
}

TEST_CASE("a commit with an older epoch needs a partition that the member owned then", "[consumer-group]") {
  ConsumerGroupBench bench;
  form_pair(bench);
  CHECK(bench.commit_error("a", 2) == "NONE");
  CHECK(bench.commit_error("a", 1) == "STALE_MEMBER_EPOCH");
  CHECK(bench.commit_error("a", 4) == "STALE_MEMBER_EPOCH");
  CHECK(bench.commit_error("b", 2) == "STALE_MEMBER_EPOCH");
  CHECK(bench.commit_error("b", 3) == "NONE");
  CHECK(bench.commit_error("", -1) == "UNKNOWN_MEMBER_ID");
}

TEST_CASE("a member gets the topics of its pattern at its second heartbeat", "[consumer-group]") {
  ConsumerGroupBench bench;
  ConsumerGroupHeartbeatRequest request = ConsumerGroupBench::join_request("a");
  request.topics.reset();
  request.pattern = TopicPattern{"ord.*", {GroupBench::kOrders}};
  bench.exchange(request);
  CHECK(bench.epoch("a") == 1);
  CHECK(bench.owned("a") == 0);
  bench.until(5s);
  bench.beat("a");
  CHECK(bench.epoch("a") == 2);
  CHECK(bench.owned("a") == 4);
}

TEST_CASE("a response waits until the log has committed the records", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.log_commits_at_once = false;
  const std::uint32_t ticket = bench.send(ConsumerGroupBench::join_request("a"));
  CHECK(bench.error<ConsumerGroupHeartbeatResponse>(ticket).empty());
  SECTION("committed") {
    bench.write_done(ErrorCode::NONE);
    CHECK(bench.error<ConsumerGroupHeartbeatResponse>(ticket) == "NONE");
  }
  SECTION("timed out") {
    bench.until(5s);
    CHECK(bench.error<ConsumerGroupHeartbeatResponse>(ticket) == "COORDINATOR_NOT_AVAILABLE");
    CHECK(bench.summary().members == 1);
  }
  SECTION("refused") {
    bench.write_done(ErrorCode::NOT_ENOUGH_REPLICAS);
    CHECK(bench.error<ConsumerGroupHeartbeatResponse>(ticket) == "COORDINATOR_NOT_AVAILABLE");
    CHECK(!bench.coordinator_.summary(GroupBench::kGroup));
    CHECK(bench.changes_.empty());
  }
}

TEST_CASE("the coordinator retries the removal of a member if the log refuses it", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.add("a");
  bench.log_commits_at_once = false;
  bench.until(45s);
  bench.write_done(ErrorCode::NOT_ENOUGH_REPLICAS);
  CHECK(bench.summary().epoch == 2);
  CHECK(bench.summary().state == GroupState::stable);
  bench.until(45'500ms);
  CHECK(bench.summary().state == GroupState::empty);
}

TEST_CASE("a new coordinator continues a rebalance, and restarts the timers", "[consumer-group]") {
  ConsumerGroupBench bench;
  bench.add("a");
  bench.until(1s);
  bench.add("b");
  bench.beat("a");
  bench.commit("a", 2, 7);
  bench.until(15s);
  bench.fail_over();
  CHECK(bench.coordinator_.group(GroupBench::kGroup) == nullptr);
  CHECK(bench.committed() == 7);
  bench.until(34s);
  CHECK(bench.beat("b") == ErrorCode::NONE);
  CHECK(bench.summary().epoch == 3);
  bench.until(35s);  // the rebalance timeout of a
  bench.beat("b");
  CHECK(bench.owned("b") == 4);
}

TEST_CASE("the offsets of a consumer group expire by the time of their commit", "[consumer-group]") {
  BrokerConfig config;
  config.offsets_retention = 60s;
  config.offsets_retention_check_interval = 10s;
  ConsumerGroupBench bench{config};
  bench.add("a");
  bench.commit("a", 2, 7);
  bench.until(40s);
  bench.beat("a");
  bench.until(80s);
  CHECK(bench.committed() == 7);
  bench.until(90s);  // the session has ended at 85 s
  CHECK(bench.committed() == -1);
  CHECK(!bench.coordinator_.summary(GroupBench::kGroup));
  bench.fail_over();
  CHECK(!bench.coordinator_.summary(GroupBench::kGroup));
}

TEST_CASE("only an Empty consumer group can be deleted", "[consumer-group]") {
  ConsumerGroupBench bench;
  const auto delete_group = [&bench] {
    bench.turn([](GroupCoordinator& it, Turn& t) { it.on_delete_group({999, 0}, {GroupBench::kGroup}, t); });
    return bench.error<DeleteGroupsResponse>(999);
  };
  bench.add("a");
  bench.commit("a", 2, 7);
  CHECK(delete_group() == "NON_EMPTY_GROUP");
  bench.beat("a", kLeaveEpoch);
  CHECK(delete_group() == "NONE");
  CHECK(bench.committed() == -1);
  CHECK(delete_group() == "GROUP_ID_NOT_FOUND");
}

}  // namespace kafkasim::core
