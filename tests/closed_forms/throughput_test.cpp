// Closed forms of throughput (Q17): what one connection, one consumer carries at most.
#include <cmath>

#include "tests/closed_forms/measured_run.hpp"

namespace kafkasim::sim::closed_forms {
namespace {

constexpr double kOneWay = 0.010;     // s, between any two machines
constexpr double kService = 0.00012;  // s: request, append, network threads
constexpr double kLength = 20;        // s

// One record fills a batch, a request carries one batch; buffer.memory keeps the queue short.
const char* const kOneConnection = R"(
name: one connection
duration: 20s
settle: 0s
cluster: { brokers: 2, network: { latency: 10ms, jitter: 0ms, clients: 0ms } }
topics: { t: { assignment: [[1, 2]] } }
producers:
  p:
    topic: t
    rate: max
    value.size: 900B
    config: { acks: ACKS, max.in.flight.requests.per.connection: IN_FLIGHT, enable.idempotence: false, linger.ms: 0,
              batch.size: 1000, buffer.memory: 40000 }
)";

double acked_per_second(const std::string& acks, const std::string& in_flight) {
  const Run run{with(with(kOneConnection, "ACKS", acks), "IN_FLIGHT", in_flight), {"failed(p) == 0"}, 1};
  CHECK(run.holds());
  return static_cast<double>(run.producer("p").counts.acked) / kLength;
}

}  // namespace

TEST_CASE("Q17: a connection carries its requests in flight per round trip, and with acks=all one per commit",
          "[closed-forms]") {
  const double round_trip = 2 * kOneWay + kService;
  const double commit = 2 * kOneWay + kService;  // the fetch round of one follower that waits at the leader (Q3)
  CHECK(std::abs(acked_per_second("1", "1") * round_trip - 1) < 0.02);
  CHECK(std::abs(acked_per_second("1", "5") * round_trip / 5 - 1) < 0.02);
  CHECK(std::abs(acked_per_second("all", "1") * (round_trip + commit) - 1) < 0.02);
  // More in flight hides the client's round trip, not the replication round: the broker reads the next request of a
  // connection when it has answered the last one.
  CHECK(std::abs(acked_per_second("all", "5") * commit - 1) < 0.03);
}

TEST_CASE("the writers of a slow disk share its throughput", "[closed-forms]") {
  // Each batch has one record of 100 KB. A disk of 100 MB/s needs 1 ms for it, and 20 us for the append itself.
  constexpr double kBatchesPerSecond = 1 / (100 * (0.001 + 0.00002));
  const std::string text = R"(
name: slow disk
start: warm
duration: 20s
settle: 0s
cluster: { brokers: 2, disk: { throughput: 100MB/s }, config: { num.replica.fetchers: FETCHERS } }
topics: { t: { assignment: [[1, 2], [1, 2], [1, 2], [1, 2]] } }
producers: { p: { topic: t, instances: WRITERS, rate: RATE, value.size: 100KB, partition: round_robin } }
timeline: [{ at: 0s, slow_disk: SLOW, by: 100x }]
)";
  struct Row {
    const char *slow, *writers, *rate, *fetchers;
  };
  for (const Row& row : {Row{"broker 1", "1", "32/s", "1"}, Row{"broker 1", "4", "8/s", "1"},
                         Row{"broker 2", "4", "8/s", "1"}, Row{"broker 2", "4", "8/s", "4"}}) {
    CAPTURE(row.slow, row.writers, row.fetchers);
    const std::string load = with(with(text, "WRITERS", row.writers), "RATE", row.rate);
    const Run run{with(with(load, "SLOW", row.slow), "FETCHERS", row.fetchers), {"lost(p) == 0"}, 1};
    double stored = 0;
    for (const TopicPartition tp : run.view().partitions(run.view().topic("t")))
      stored += static_cast<double>(
          run.view().log(tp, BrokerId{row.slow == std::string{"broker 1"} ? 1 : 2})->log_end().value());
    // The requests or fetch responses that still wait for the disk hold up to 16 batches.
    CHECK(stored <= kBatchesPerSecond * kLength);
    CHECK(stored >= kBatchesPerSecond * kLength - 16);
  }
}

TEST_CASE("the appends that wait for a slow disk continue at its normal speed when the fault ends", "[closed-forms]") {
  const char* const text = R"(
name: slow disk for two seconds
start: warm
duration: 5s
cluster: { brokers: 2, disk: { throughput: 100MB/s }, config: { num.replica.fetchers: 4 } }
topics: { t: { assignment: [[1, 2], [1, 2], [1, 2], [1, 2]] } }
producers: { p: { topic: t, instances: 16, rate: 2/s, value.size: 100KB, partition: round_robin } }
timeline: [{ at: 1s, slow_disk: SLOW, by: 10000x, for: 2s }]
)";
  // One append alone would take 10 s. The 64 batches of these two seconds then take 64 ms.
  for (const char* slow : {"broker 1", "broker 2"})
    CHECK(Run{with(text, "SLOW", slow), {"latency(p, max) between 1.5s and 2.2s", "failed(p) == 0"}, 1}.holds());
}

TEST_CASE("Q17: a consumer works off max.poll.records per poll and their processing", "[closed-forms]") {
  const char* const text = R"(
name: one consumer
duration: 20s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 2000/s } }
consumers:
  g: { assign: [t-0], process: 1ms, process.poll: 5ms, commit: none,
       config: { max.poll.records: 10, auto.offset.reset: earliest } }
)";
  const Run run{text, {"failed(p) == 0"}, 1};
  CHECK(run.holds());
  // 10 records in 5 ms + 10 x 1 ms.
  CHECK(std::abs(static_cast<double>(run.group("g").processed) / kLength / (10 / 0.015) - 1) < 0.02);
}

}  // namespace kafkasim::sim::closed_forms
