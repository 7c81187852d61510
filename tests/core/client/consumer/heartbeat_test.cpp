// When poll() and the heartbeat thread send heartbeats (C-41).
#include <sstream>
#include <string>
#include <vector>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::heartbeat_test {
namespace {

/// The send times, in ms, of the heartbeats since the last call of take().
std::vector<std::int64_t> heartbeat_times(FakeCluster& cluster) {
  std::vector<std::int64_t> times;
  std::istringstream lines{cluster.take("Heartbeat->")};
  for (std::string line; std::getline(lines, line);) times.push_back(std::stoll(line));
  return times;
}

}  // namespace

TEST_CASE("a poll sends a due heartbeat without waiting for the heartbeat thread (C-41)", "[consumer]") {
  ConsumerConfig config = from_earliest();
  config.heartbeat_interval = 3050ms;  // The thread checks every 100 ms after the JoinGroup response.
  FakeCluster cluster = member(config);
  cluster.with_times = true;
  while (cluster.now < Instant{} + 3200ms) cluster.poll(10ms);
  const std::string heartbeat = cluster.take("Heartbeat->");
  REQUIRE(heartbeat.size() > 4);
  CHECK(heartbeat.substr(0, 4) < "3100");
}

TEST_CASE("the heartbeat thread waits retry.backoff.ms after each check, also when a poll woke it (C-41)",
          "[consumer]") {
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

TEST_CASE("a heartbeat that fails during a poll is retried right after its backoff (C-41)", "[consumer]") {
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

}  // namespace kafkasim::core::test::heartbeat_test
