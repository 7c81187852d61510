// DeleteRecords at a leader with followers: when the leader responds, and with which result.
#include "tests/core/broker/cluster.hpp"
#include "tests/core/broker/requests.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test {
namespace {

/// Broker 1 leads orders-0 with ten records on three brokers.
struct TenRecords {
  Cluster cluster{3};
  TenRecords() {
    cluster.start();
    cluster.run_for(1s);
    cluster.send(1, produce(Acks::all, 1, 30s, 10));
    cluster.run_for(2s);
  }
  int delete_before(std::int64_t before, std::int32_t broker = 1) {
    return cluster.send(broker, DeleteRecordsRequest{kOrders, Offset{before}, 5s});
  }
  std::string outcome(int number) {
    if (!cluster.reply(number)) return "waits";
    const auto answer = cluster.answer<DeleteRecordsResponse>(number);
    return answer.error == ErrorCode::NONE ? "below " + std::to_string(answer.low_watermark.value())
                                           : std::string{name(answer.error)};
  }
  std::int64_t log_start(std::int32_t broker) {
    return cluster.broker(broker).partition(kOrders)->log().log_start().value();
  }
};

}  // namespace

TEST_CASE("records are deleted up to the high watermark, and only by the leader", "[broker][delete]") {
  struct Case {
    std::int64_t before;
    std::int32_t broker;
    std::string outcome;
    std::int64_t log_start;
  };
  const auto row = GENERATE(Case{4, 1, "below 4", 4}, Case{10, 1, "below 10", 10}, Case{-1, 1, "below 10", 10},
                            Case{11, 1, "OFFSET_OUT_OF_RANGE", 0}, Case{4, 2, "NOT_LEADER_OR_FOLLOWER", 0});
  CAPTURE(row.before, row.broker);
  TenRecords fixture;
  const int number = fixture.delete_before(row.before, row.broker);
  fixture.cluster.run_for(2s);
  CHECK(fixture.outcome(number) == row.outcome);
  CHECK(fixture.log_start(1) == row.log_start);
}

TEST_CASE("DeleteRecords waits for the followers, which learn the log start offset from their next fetch",
          "[broker][delete]") {
  TenRecords fixture;
  fixture.cluster.freeze(3);
  const int number = fixture.delete_before(4);
  fixture.cluster.run_for(2s);
  CHECK(fixture.log_start(1) == 4);
  CHECK(fixture.log_start(2) == 4);
  CHECK(fixture.outcome(number) == "waits");
  SECTION("it succeeds when all followers have deleted the records") {
    fixture.cluster.thaw(3);
    fixture.cluster.run_for(2s);
    CHECK(fixture.outcome(number) == "below 4");
  }
  SECTION("it times out when a follower does not fetch") {
    fixture.cluster.run_for(4s);
    CHECK(fixture.outcome(number) == "REQUEST_TIMED_OUT");
  }
}

TEST_CASE("DeleteRecords does not move the log start offset back", "[broker][delete]") {
  TenRecords fixture;
  fixture.delete_before(6);
  fixture.cluster.run_for(2s);
  const int number = fixture.delete_before(3);
  fixture.cluster.run_for(2s);
  CHECK(fixture.outcome(number) == "below 6");
}

}  // namespace kafkasim::core::test
