// The cached lag and the peaks of LagMeter, against a plain computation at the end of every instant.
#include "tests/chaos/plain_lag.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::progress_test {

TEST_CASE("the peaks of lag and backlog are those of a plain computation", "[progress][soak]") {
  const std::string base =
      "name: n\nduration: 20s\nproducers: { p: { topic: t, rate: poisson(30/s), key: uniform(200) } }\n";
  const std::string topic = "topics: { t: { partitions: 2 }, o: {} }\n";
  const std::string slow =
      "consumers: { g: { topics: [t], members: 2, process: 80ms, config: { auto.offset.reset: "
      "earliest, session.timeout.ms: 6000 } } }\n";
  const std::string rest = GENERATE_COPY(
      topic + slow + "timeline: [{ at: 7s, freeze: g/1, for: 9s }]",
      topic + slow + "timeline: [{ at: 8s, power_loss: all brokers, for: 1s }]",
      topic + slow + "timeline: [{ at: 7s, add_partitions: t, to: 4 }, { at: 12s, crash: g/2 }]",
      topic + slow + "timeline: [{ at: 12s, delete_records: t-0, before: 150 }]",
      "cluster: { config: { log.cleaner.backoff.ms: 1000 } }\n"
      "topics: { t: { config: { cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.01 } } }\n" +
          slow,
      "topics: { t: { partitions: 70 } }\n" + slow + "timeline: [{ at: 12s, shutdown: coordinator of g }]",
      topic +
          "consumers: { g: { topics: [t], process: 150ms, workers: { threads: 2 } } }\n"
          "timeline: [{ at: 19s, seek: g/1, to: 80 }]",
      topic + slow + "mirror: {}\ntimeline: [{ at: 10s, fail_over: [p, g] }]",
      topic +
          "consumers: { g: { topics: [t], share: true, members: 2, process: 90ms } }\n"
          "timeline: [{ at: 9s, crash: leader of t-0, for: 3s }]",
      topic +
          "pipelines: { w: { from: [t], to: o, delivery: transactional } }\n"
          "timeline: [{ at: 9s, crash: w, for: 2s }]");
  INFO(rest);
  CHECK(chaos::lag_differences(testing::load_text(base + rest, GENERATE(1U, 2U)).front()) == "");
}

}  // namespace kafkasim::sim::progress_test
