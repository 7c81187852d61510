// Small experiments that ran on real Kafka 4.3.0 clusters. The expectations are the results observed there.
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace real_clusters_test {

using namespace kafkasim::sim;

namespace {

struct Experiment {
  const char* description;
  const char* yaml;
};

const Experiment kExperiments[] = {
    {"acks=0 and an unresponsive leader: the socket takes 128 KiB, the rest times out and goes to the new leader",
     R"(
duration: 45s
cluster: { brokers: 2 }
topics: { orders: { assignment: [[1, 2]] } }
producers:
  p: { topic: orders, rate: 1000/s, value.size: 1000B, config: { acks: 0, enable.idempotence: false, request.timeout.ms: 12000 } }
timeline: [{ at: 8s, power_loss: leader of orders-0 }]
expect: [lost(p) < 1000, gap(p) between 11s and 15s])"},
    {"acks=0 and a frozen leader: the socket buffers of both sides fill, then nothing is sent",
     R"(
duration: 40s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: orders, rate: 2000/s, value.size: 512B, config: { acks: 0, enable.idempotence: false } }
timeline: [{ at: 10s, freeze: leader of orders-0, for: 6s }]
expect: ["latency(p, max) between 4s and 6.5s", lost(p) == 0])"},
    {"a broker that resumes finds one request on each new connection, and no records",
     R"(
duration: 40s
cluster: { brokers: 2 }
topics: { orders: { assignment: [[1]] } }
producers:
  p: { topic: orders, rate: 1000/s, value.size: 100B, config: { acks: 1, enable.idempotence: false, request.timeout.ms: 1000, linger.ms: 0 } }
timeline: [{ at: 10s, freeze: leader of orders-0, for: 7s }]
expect: [duplicated(p) <= 4])"},
    {"a request that never fitted into the socket is not stored",
     R"(
duration: 60s
cluster: { brokers: 2 }
topics: { orders: { assignment: [[1]] } }
producers:
  p:
    topic: orders
    rate: 500/s
    value.size: 10KB
    config: { acks: 1, enable.idempotence: false, batch.size: 1000000, max.request.size: 1048576, linger.ms: 200, buffer.memory: 100000000, request.timeout.ms: 5000 }
timeline: [{ at: 10s, freeze: leader of orders-0, for: 7s }]
expect: [duplicated(p) == 0])"},
    {"a producer that waits for a producer id reports no failure, then all overdue records at once",
     R"(
duration: 90s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: orders, rate: 10/s, start: 10s, config: { request.timeout.ms: 10000, delivery.timeout.ms: 15000 } }
timeline:
  - { at: 2s, restart: all brokers, down: 1s }
  - { id: kill, at: 5s, crash: controller, for: 55s }
expect: [failed(p) == 0 before kill.end])"},
    {"a member that missed its assignment rejoins with an older generation in its subscription",
     R"(
duration: 60s
topics: { orders: { partitions: 6 } }
producers: { p: { topic: orders, rate: 100/s } }
consumers: { g: { topics: [orders], members: 3, start: 0s, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 1s, drop: SyncGroup response, to: g/2, count: 1 }]
expect: [rebalances(g) == 1])"},
    {"the buffer is full",
     R"(
duration: 60s
topics: { orders: { assignment: [[1]] } }
producers:
  p: { topic: orders, rate: 1000/s, value.size: 1KB, config: { buffer.memory: 1000000, max.block.ms: 3000 } }
timeline: [{ at: 10s, crash: leader of orders-0, for: 20s }]
expect: ["exceptions(p, BufferExhaustedException) > 0"])"},
    {"records from a clock two hours ahead",
     R"(
duration: 20s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { checkout: { topic: orders, rate: 10/s } }
timeline: [{ at: 5s, clock: checkout, by: +2h }]
expect: ["errors(checkout, INVALID_TIMESTAMP) > 0", "exceptions(checkout, InvalidTimestampException) > 100"])"},
    {"a lower min.insync.replicas does not advance the high watermark without a write",
     R"(
duration: 90s
topics: { orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers: { checkout: { topic: orders, rate: 10/s, stop: 30s, config: { acks: 1, enable.idempotence: false } } }
timeline:
  - { at: 5s, crash: [broker 2, broker 3], for: 80s }
  - { at: 50s, alter_config: orders, set: { min.insync.replicas: 1 } }
expect: [high_watermark(orders-0) < 200 at 60s])"},
    {"a broker reads its defaults for topics anew at each start",
     R"(
duration: 100s
topics: { orders: { assignment: [[1, 2, 3]] }, own: { assignment: [[1, 2, 3]], config: { max.message.bytes: 100000 } } }
producers:
  checkout: { topic: orders, rate: 10/s, value.size: 5000B }
  other: { topic: own, rate: 10/s, value.size: 5000B }
timeline: [{ id: roll, at: 10s, restart: all brokers, config: { message.max.bytes: 1000 } }]
expect: ["errors(checkout, MESSAGE_TOO_LARGE) > 0", "errors(other, MESSAGE_TOO_LARGE) == 0", failed(checkout) == 0 before roll])"},
    {"the first request for a producer id waits for the controller",
     R"(
duration: 90s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: orders, rate: 10/s, start: 10s, config: { request.timeout.ms: 10000, delivery.timeout.ms: 15000 } }
timeline: [{ id: kill, at: 5s, crash: controller, for: 55s }]
expect: [failed(p) == 0 before kill.end, first(failed(p)) > 59s])"},
    {"offline directories, stopped brokers and invalid assignments are rejected with Kafka's error codes",
     R"(
duration: 60s
cluster: { disk: { dirs: 2 } }
topics: { orders: { assignment: [[2, 3], [2, 3]] } }
timeline:
  - { at: 1s, add_partitions: orders, to: 4, assignment: [[2]], gets: INVALID_REPLICA_ASSIGNMENT }
  - { at: 2s, create_topic: small, config: { segment.bytes: 500000 }, gets: INVALID_CONFIG }
  - { at: 5s, crash: broker 3 }
  - { at: 20s, fail_disk: broker 2, dir: 2 }
  - { at: 21s, create_topic: dead, assignment: [[3]], gets: INVALID_REPLICA_ASSIGNMENT }
  - { at: 30s, elect: orders-1, type: unclean, gets: ELIGIBLE_LEADERS_NOT_AVAILABLE }
expect: [leader(orders-1) == none at 40s])"},
};

}  // namespace

TEST_CASE("the simulator reproduces experiments on real clusters", "[scenarios][real]") {
  for (const Experiment& experiment : kExperiments)
    for (const std::uint64_t seed : {1, 2}) {
      CAPTURE(experiment.description, seed);
      for (const auto& scenario : testing::load_text(std::string{"name: experiment"} + experiment.yaml, seed))
        CHECK(testing::run_and_judge(scenario).empty());
    }
}

}  // namespace real_clusters_test
