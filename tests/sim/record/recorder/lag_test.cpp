// Consumer lag and blocked time in the result document.
#include "sim/api/run.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/record/recorder/partition_availability.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::lag_test {

TEST_CASE("preloaded records count as consumer lag even if no producer writes", "[report]") {
  const auto scenario = testing::load_text(R"(
name: a lag that stands still
duration: 60s
topics:
  t: { preload: { records: 5000, spacing: 1ms, batch: 100 } }
consumers:
  g: { topics: [t], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 1000 } }
timeline:
  - { poll: g/1, timeout: 10s }
  - { commit: g/1 }
  - { wait: 30s }
  - { poll: g/1, timeout: 1s }
  - { poll: g/1, timeout: 1s }
  - { commit: g/1 }
)")
                            .front();
  const auto result = run_scenario(scenario, {});
  REQUIRE(result->lag.size() == 1);
  CHECK(result->lag.front().second.peak_committed_lag == 4000);
  CHECK(result->lag.front().second.at_end == 2000);
}

TEST_CASE("the maximum lag in the result equals the metric max(committed_lag())", "[report]") {
  const auto scenario = testing::load_text(R"(
name: a consumer that falls behind
duration: 40s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: poisson(200/s) } }
consumers: { g: { topics: [t], members: 2, process: 12ms, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 15s, crash: coordinator of g, for: 10s }]
show: [max(committed_lag(g))]
)")
                            .front();
  const auto result = run_scenario(scenario, {});
  CHECK(result->lag.front().second.peak_committed_lag > 500);
  CHECK(result->lag.front().second.peak_committed_lag == result->shown.front().measured.number);
}

TEST_CASE("the values that a sample computes for all partitions equal those of each partition", "[report]") {
  const auto scenario = testing::load_text(R"(
name: a frozen member still claims its partitions
duration: 30s
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 6000 } } }
timeline: [{ at: 5s, freeze: g/1, for: 15s }, { at: 22s, crash: leader of t-0, for: 4s }]
)")
                            .front();
  Simulation simulation{scenario};
  while (simulation.step()) {
    if (simulation.events() % 100 != 0) continue;
    const View view = simulation.view();
    std::vector<int> levels;
    for (const TopicPartition tp : view.partitions(view.topic("t")))
      levels.push_back(availability_levels(view, {tp}).front());
    REQUIRE(levels == availability_levels(view, view.partitions(view.topic("t"))));
  }
}

TEST_CASE("the lag of a group that never commits is null, not 0", "[report]") {
  const auto scenario = testing::load_text(R"(
name: nobody commits
duration: 20s
topics: { t: { preload: { records: 500, spacing: 10ms } } }
consumers: { g: { topics: [t], commit: none, config: { auto.offset.reset: earliest } } }
)")
                            .front();
  const std::string document = result_document({*run_scenario(scenario, {})});
  CHECK(document.contains(R"("g": {"peak": null, "at_end": null)"));
}

TEST_CASE("a send() that is still blocked at the end counts as blocked time", "[report]") {
  const auto scenario = testing::load_text(R"(
name: the application stands in send() to the end
duration: 40s
settle: 0s
cluster: { brokers: 1 }
topics: { t: {} }
producers:
  p: { topic: t, rate: 100/s, value.size: 1KB, config: { buffer.memory: 100000, linger.ms: 0, max.block.ms: 60000 } }
timeline: [{ at: 10s, crash: broker 1 }]
)")
                            .front();
  const auto result = run_scenario(scenario, {});
  CHECK(Duration{result->records.front().second["blocked"]} > 28s);
}

}  // namespace kafkasim::sim::lag_test
