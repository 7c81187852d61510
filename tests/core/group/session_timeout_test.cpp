// When a group coordinator removes a member that has timed out (R5.14).
#include "tests/core/group/group_bench.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::session_timeout_test {

TEST_CASE("a member that rejoins gets the session timeout of its new request (R5.12, R5.14)", "[group]") {
  GroupBench bench;
  bench.form({"a"});  // Formed at 6 s, with a session timeout of 10 s.
  bench.join("a", bench.id("a"), 300s, {"range"}, 20s);
  bench.sync("a", 2);
  bench.until(26s - 1ns);
  CHECK(bench.group().state() == GroupState::stable);
  bench.until(26s);
  CHECK(bench.group().state() == GroupState::empty);
}

TEST_CASE("a commit that is rejected during a rebalance does not renew the session (R5.14, R5.17)", "[group]") {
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

}  // namespace kafkasim::core::session_timeout_test
