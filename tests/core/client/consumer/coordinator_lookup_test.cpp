// How a consumer finds its group coordinator, and how it backs off while the coordinator is unavailable (C-36).
#include <algorithm>
#include <string>

#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::coordinator_lookup_test {
namespace {

/// The number of requests of this API since the last call of take().
std::ptrdiff_t request_count(FakeCluster& cluster, const std::string& api) {
  const std::string lines = cluster.take(api + "->");
  return std::ranges::count(lines, '\n');
}

}  // namespace

TEST_CASE("FindCoordinator is retried with exponential backoff (C-36)", "[consumer]") {
  FakeCluster cluster{from_earliest()};
  cluster.errors["FindCoordinator"].assign(100, ErrorCode::COORDINATOR_NOT_AVAILABLE);
  cluster.poll(3s);
  CHECK(request_count(cluster, "FindCoordinator") <= 7);
}

TEST_CASE("a consumer refreshes its metadata before it retries FindCoordinator (C-36)", "[consumer]") {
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

TEST_CASE("OffsetFetch is retried with exponential backoff while the coordinator is loading (C-20)", "[consumer]") {
  FakeCluster cluster{from_earliest()};
  cluster.errors["OffsetFetch"].assign(100, ErrorCode::COORDINATOR_LOAD_IN_PROGRESS);
  cluster.poll(3s);
  const std::ptrdiff_t times = request_count(cluster, "OffsetFetch");
  CHECK(times >= 4);
  CHECK(times <= 7);
}

TEST_CASE("a call does not wait for a coordinator lookup that has already failed (C-36)", "[consumer]") {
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

}  // namespace kafkasim::core::test::coordinator_lookup_test
