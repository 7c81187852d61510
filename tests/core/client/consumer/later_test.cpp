// What answers, calls and timers cause in a member afterwards.
#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

/// A member that has polled for ten seconds; its group rebalances at the next poll.
FakeCluster about_to_rejoin() {
  ConsumerConfig config = from_earliest();
  config.max_poll_interval = 8s;
  FakeCluster cluster = member(config);
  for (int i = 0; i < 3; ++i) {
    cluster.pass(3s);
    cluster.poll(100ms);
  }
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(3200ms);
  cluster.take();
  return cluster;
}

TEST_CASE("a member waits for its auto-commit before it rejoins (C-29 b)", "[later]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  cluster.poll(500ms);
  CHECK(cluster.take("JoinGroup->").empty());
  cluster.release("OffsetCommit");
  cluster.poll(500ms);
  CHECK(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
}

TEST_CASE("an auto-commit without a response delays the rejoin by max.poll.interval.ms (C-29 b)", "[later]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  for (int i = 0; i < 38; ++i) cluster.poll(200ms);
  CHECK(cluster.take("JoinGroup->").empty());
  for (int i = 0; i < 5; ++i) cluster.poll(200ms);
  CHECK(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
}

TEST_CASE("an auto-commit that timed out does not replace the one before the next rebalance (C-29 b)", "[later]") {
  FakeCluster cluster = about_to_rejoin();
  cluster.held = {"OffsetCommit"};
  for (int i = 0; i < 43; ++i) cluster.poll(200ms);
  REQUIRE(cluster.take("JoinGroup->") == "JoinGroup->2 member=m1 range cooperative-sticky\n");
  cluster.release("OffsetCommit");
  cluster.append(orders(0), 1, 2);
  REQUIRE(cluster.poll(1s) == "orders-0 5..6");
  cluster.errors["Heartbeat"] = {ErrorCode::REBALANCE_IN_PROGRESS};
  cluster.pass(3200ms);
  cluster.take();
  cluster.poll(100ms);
  const std::string requests = cluster.take("->2");
  CHECK(requests.find("OffsetCommit->2 gen=2 orders-0=7 orders-1=0\nJoinGroup->2") != std::string::npos);
}

TEST_CASE("a consumer does not repeat ListOffsets while the request is in flight (C-22)", "[later]") {
  FakeCluster cluster = member();
  cluster.pass(500ms);
  cluster.held = {"ListOffsets"};
  cluster.seek_to(orders(0), OffsetSpec::earliest);
  for (int i = 0; i < 5; ++i) cluster.poll(200ms);
  CHECK(cluster.take("ListOffsets->") == "ListOffsets->1 orders-0=earliest\n");
}

TEST_CASE("a new seek does not wait for the backoff of the previous seek (C-22, C-27)", "[later]") {
  FakeCluster cluster = member();
  cluster.pass(500ms);
  cluster.errors["ListOffsets"] = {ErrorCode::LEADER_NOT_AVAILABLE};
  cluster.seek_to(orders(0), OffsetSpec::latest);
  cluster.poll(10ms);
  cluster.seek_to(orders(0), OffsetSpec::earliest);
  CHECK(cluster.poll(50ms) == "orders-0 0..4");
}

TEST_CASE("a poll sends a due heartbeat without waiting for the heartbeat thread (C-41)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.heartbeat_interval = 3050ms;  // The thread checks every 100 ms after the JoinGroup response.
  FakeCluster cluster = member(config);
  cluster.with_times = true;
  while (cluster.now < Instant{} + 3200ms) cluster.poll(10ms);
  const std::string heartbeat = cluster.take("Heartbeat->");
  REQUIRE(heartbeat.size() > 4);
  CHECK(heartbeat.substr(0, 4) < "3100");
}

/// The number of requests of this API since the last call of take().
std::ptrdiff_t request_count(FakeCluster& cluster, const std::string& api) {
  const std::string lines = cluster.take(api + "->");
  return std::count(lines.begin(), lines.end(), '\n');
}

TEST_CASE("FindCoordinator is retried with exponential backoff (C-36)", "[later]") {
  FakeCluster cluster{from_earliest()};
  cluster.errors["FindCoordinator"].assign(100, ErrorCode::COORDINATOR_NOT_AVAILABLE);
  cluster.poll(3s);
  CHECK(request_count(cluster, "FindCoordinator") <= 7);
}

TEST_CASE("a consumer refreshes its metadata before it retries FindCoordinator (C-36)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  FakeCluster cluster = member(config);
  cluster.errors["OffsetCommit"] = {ErrorCode::NOT_COORDINATOR};
  cluster.errors["FindCoordinator"] = {ErrorCode::COORDINATOR_NOT_AVAILABLE};
  cluster.held = {"Metadata"};
  cluster.start_commit_sync(1);
  cluster.pass(2s);
  CHECK(request_count(cluster, "FindCoordinator") == 1);
  cluster.release("Metadata");
  cluster.until_idle_call();
  CHECK(cluster.take("call") == "call 1 ok\n");
}

TEST_CASE("a poll that waits for records wakes up for each auto-commit (C-2, C-29 a)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.fetch_max_wait = 60s;
  config.heartbeat_interval = 40s;
  FakeCluster cluster{config};
  cluster.with_times = true;
  cluster.poll(12s);
  CHECK(cluster.take("OffsetCommit->") ==
        "5010 OffsetCommit->2 gen=1 orders-0=0 orders-1=0\n"
        "10010 OffsetCommit->2 gen=1 orders-0=0 orders-1=0\n");
}

TEST_CASE("OffsetFetch is retried with exponential backoff while the coordinator is loading (C-20)", "[later]") {
  FakeCluster cluster{from_earliest()};
  cluster.errors["OffsetFetch"].assign(100, ErrorCode::COORDINATOR_LOAD_IN_PROGRESS);
  cluster.poll(3s);
  const std::ptrdiff_t times = request_count(cluster, "OffsetFetch");
  CHECK(times >= 4);
  CHECK(times <= 7);
}

TEST_CASE("a call does not wait for a coordinator lookup that has already failed (C-36)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  FakeCluster cluster = member(config);
  cluster.pass(500ms);  // no fetch is parked at the broker
  cluster.errors["OffsetCommit"] = {ErrorCode::NOT_COORDINATOR};
  cluster.errors["FindCoordinator"] = {ErrorCode::COORDINATOR_NOT_AVAILABLE};
  for (const std::int32_t call : {1, 2, 3, 4}) {  // Call 4 sees that the lookup for call 3 has failed.
    cluster.commit_async(call);
    cluster.pass(3ms);
  }
  REQUIRE(cluster.take("FindCoordinator") == "FindCoordinator->1\nerror FindCoordinator COORDINATOR_NOT_AVAILABLE\n");
  cluster.commit_sync(5);
  CHECK(cluster.take("call 5") == "call 5 ok\n");
}

TEST_CASE("a partition keeps its place in the fetch order when the old leader names the new one (C-9, KIP-951)",
          "[later]") {
  FakeCluster cluster = member();
  cluster.append(orders(1), 1, 1);
  REQUIRE(cluster.poll(1s) == "orders-1 0..0");  // orders-1 moves to the end of the fetch order.
  cluster.logs[orders(0)].leader = BrokerId{3};
  cluster.logs[orders(0)].epoch = LeaderEpoch{1};
  cluster.append(orders(0), 1, 1);
  CHECK(cluster.poll(3s) == "orders-0 5..5");
  CHECK(cluster.take("Fetch->3 orders-0@5") == "Fetch->3 orders-0@5/e1 orders-1@1/e0\n");
}

TEST_CASE("a poll that can reach no leader checks again after retry.backoff.ms (C-2)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.enable_auto_commit = false;
  config.heartbeat_interval = 40s;
  config.client.reconnect_backoff = config.client.reconnect_backoff_max = 2s;
  FakeCluster cluster{config};
  cluster.logs[orders(1)].leader = BrokerId{1};
  cluster.append(orders(0), 1, 1);
  REQUIRE(cluster.poll(1s) == "orders-0 0..0");
  cluster.down = {BrokerId{1}};
  cluster.kill(BrokerId{1});
  cluster.start_poll(30s);
  cluster.pass(1s);
  cluster.down.clear();
  cluster.append(orders(0), 1, 1);
  cluster.pass(4s);
  CHECK_FALSE(cluster.in_poll);
}

TEST_CASE("a JoinGroup response is ignored if the member was removed from the group meanwhile (C-45)", "[later]") {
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

/// A group leader that has received the member list and needs new metadata to assign partitions to `other`.
FakeCluster leader_awaiting_metadata(const JoinGroupResponse::Member& other) {
  FakeCluster cluster{from_earliest()};
  cluster.logs[{kOther, 0}].leader = BrokerId{1};
  cluster.other_members = {other};
  std::string joins;
  while (joins.find("member=m1") == std::string::npos) {
    cluster.poll(1ms);
    joins += cluster.take("JoinGroup->");
  }
  cluster.held = {"Metadata"};
  cluster.poll(200ms);
  return cluster;
}

TEST_CASE("a group leader assigns partitions once it has metadata for all members (ensureFreshMetadata)", "[later]") {
  const bool in_a_rack = GENERATE(false, true);
  JoinGroupResponse::Member other{"m0", {in_a_rack ? kOrders : kOther}};
  if (in_a_rack) other.details.rack = "a";
  FakeCluster cluster = leader_awaiting_metadata(other);
  CHECK(cluster.take("SyncGroup->").empty());
  cluster.release("Metadata");
  for (int i = 0; i < 5; ++i) cluster.poll(100ms);
  const std::string requests = cluster.take("Group->");
  CHECK(requests.find("SyncGroup->2 gen=1 m0:") != std::string::npos);
  CHECK(requests.find("JoinGroup") == std::string::npos);  // The new metadata triggers no further rebalance.
}

TEST_CASE("a group leader rejoins if its coordinator fails before the assignment", "[later]") {
  FakeCluster cluster = leader_awaiting_metadata({"m0", {kOther}});
  cluster.kill(BrokerId{2});
  cluster.coordinator = BrokerId{3};
  cluster.poll(10ms);
  cluster.release("Metadata");
  for (int i = 0; i < 10; ++i) cluster.poll(100ms);
  CHECK(cluster.take("JoinGroup->3").find("member=m1") != std::string::npos);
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

/// The send times, in ms, of the heartbeats since the last call of take().
std::vector<std::int64_t> heartbeat_times(FakeCluster& cluster) {
  std::vector<std::int64_t> times;
  std::istringstream lines{cluster.take("Heartbeat->")};
  for (std::string line; std::getline(lines, line);) times.push_back(std::stoll(line));
  return times;
}

TEST_CASE("the heartbeat thread waits retry.backoff.ms after each check, also when a poll woke it (C-41)", "[later]") {
  ConsumerConfig config = from_earliest();
  config.heartbeat_interval = 3050ms;
  FakeCluster cluster = member(config);
  cluster.with_times = true;
  while (cluster.now < Instant{} + 3200ms) cluster.poll(10ms);
  const std::vector<std::int64_t> by_poll = heartbeat_times(cluster);
  REQUIRE(by_poll.size() == 1);
  cluster.pass(3500ms);
  const std::vector<std::int64_t> by_thread = heartbeat_times(cluster);
  REQUIRE(by_thread.size() == 1);
  CHECK(by_thread[0] - by_poll[0] == 3100);
}

TEST_CASE("a heartbeat that fails during a poll is retried right after its backoff (C-41)", "[later]") {
  FakeCluster cluster = member();
  cluster.with_times = true;
  cluster.held = {"Heartbeat"};
  cluster.pass(3200ms);
  REQUIRE(heartbeat_times(cluster).size() == 1);
  cluster.pass(37ms);
  cluster.errors["Heartbeat"] = {ErrorCode::COORDINATOR_LOAD_IN_PROGRESS};
  cluster.release("Heartbeat");
  const std::int64_t answered = cluster.now.time_since_epoch() / 1ms + 1;
  cluster.poll(5ms);
  cluster.pass(500ms);
  const std::vector<std::int64_t> retries = heartbeat_times(cluster);
  REQUIRE(retries.size() == 1);
  CHECK(retries[0] - answered == 100);
}

}  // namespace
}  // namespace kafkasim::core::test
