// A run that skips idle time has the outcome of a run that simulates every heartbeat.
#include <fstream>
#include <ranges>
#include <set>
#include <sstream>
#include <string>

#include "sim/api/run.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::idle_skip_test {
namespace {

std::string idle_periods() {
  std::ostringstream text;
  text << std::ifstream{KAFKASIM_SOURCE_DIR "/tests/sim/run/simulation/idle_periods.yaml"}.rdbuf();
  return text.str();
}

// What happened and why. Times are left out, because the two runs draw different random latencies.
std::multiset<std::string> outcome_of(const Result& result) {
  std::multiset<std::string> outcome{std::from_range, result.pending};
  // ISR expansions that are close in time share a line, so they are counted for each partition instead.
  for (const StoryLine& line : result.story)
    if (line.message().id() != "story.isr-expands") outcome.emplace(line.message().id());
  const auto add = [&](const char* name, std::int64_t count) { outcome.insert(name + (" " + std::to_string(count))); };
  // The other findings include single requests that a crash interrupts, which differ between seeds, too.
  for (const Finding& finding : result.findings)
    if (finding.weight > 0) outcome.emplace(finding.symptom.id());
  for (const auto& [name, partition] : result.partitions) add(name.c_str(), partition.isr_expands);
  add("acked", result.total["acked"]);
  add("failed", result.total["failed"]);
  add("lost", result.total["lost"]);
  add("removed", result.total["removed"]);
  add("in the log", result.total["in_log"]);
  for (const auto& [group, delivery] : result.delivery) {
    add("delivered", delivery["delivered"]);
    add("redelivered", delivery["redelivered"]);
    add("unread", delivery["unread"]);
  }
  return outcome;
}

Duration skipped_in(const std::string& more) {
  Simulation run{testing::load_text("name: idle\nduration: 1h\ntopics: { t: {} }\n" + more).front()};
  run.run();
  return run.world().skipped;
}

}  // namespace

TEST_CASE("skipping idle time changes no outcome", "[idle][soak]") {
  for (const std::uint64_t seed : testing::seeds(1, 10))
    for (const auto& scenario : testing::load_text(idle_periods(), seed)) {
      if (scenario->variant != "faults-after-idle-periods" && !testing::in_sample(scenario->variant, 6)) continue;
      INFO(scenario->variant << ", seed " << seed);
      auto in_full = std::make_shared<Scenario>(*scenario);
      in_full->skip_idle = false;
      const Result skipping = *run_scenario(scenario, {}), full = *run_scenario(in_full, {});
      CHECK(full.skipped == Duration{});
      CHECK(skipping.skipped > 10min);
      CHECK(skipping.skipped % 1min == Duration{});
      CHECK(outcome_of(skipping) == outcome_of(full));
    }
}

TEST_CASE("a run simulates less of an idle period if two earlier ones were alike", "[idle]") {
  Simulation run{testing::load_text(R"(
name: a record an hour
duration: 12h
topics: { t: {} }
producers: { p: { topic: t, rate: 1/h } }
consumers: { g: { topics: [t] } }
)")
                     .front()};
  run.run();
  CHECK(run.world().skipped >
        12h - 30min);  // five minutes for each of three periods and the last, and one for the others
}

TEST_CASE("the default retention deletes records in an idle cluster", "[idle]") {
  const auto scenario = testing::load_text(R"(
name: a week of retention
kafka: "3.9"
duration: 171h
cluster: { brokers: 1, zookeeper: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 1/s, count: 5 } }
)")
                            .front();
  CHECK(run_scenario(scenario, {})->total["removed"] == 5);
}

TEST_CASE("a run skips nothing if its outcome can depend on the skipped work", "[idle][soak]") {
  CHECK(skipped_in("") > 10min);
  for (const char* more : {
           "skip.idle: false",
           "show: [network_threads_busy(broker 1)]",
           "producers: { p: { topic: t, rate: 6/h } }",
           "consumers: { g: { topics: [t], client: librdkafka } }",
           "consumers: { g: { topics: [t], share: true } }",
           "consumers: { g: { topics: [t], poll.every: 47s } }",
           "consumers: { g: { topics: [t], config: { auto.commit.interval.ms: 45000 } } }",
           "cluster: { disk: { writeback: 25min } }",
           "cluster: { disk: { capacity: 1GB } }\nconsumers: { g: { topics: [t] } }",
           "timeline: [{ at: 1s, degrade: broker 1, to: broker 2, latency: 5ms }]",
           "timeline: [{ when: log_end(t-0) > 0, crash: broker 1 }]",
       }) {
    INFO(more);
    CHECK(skipped_in(more) == Duration{});
  }
}

}  // namespace kafkasim::sim::idle_skip_test
