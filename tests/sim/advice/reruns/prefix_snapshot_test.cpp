// A run that continues from a prefix snapshot has the same results as a run from the start.
#include "sim/advice/reruns/prefix_snapshot.hpp"

#include <string>
#include <utility>

#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/run/world/host.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::prefix_snapshot_test {

// The faults occur at a fixed time, after another fault, or on a condition. The run has no fixed duration.
constexpr const char* kYaml = R"(
name: three blows
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]], config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 50/s, config: { acks: 1, enable.idempotence: false } } }
consumers: { g: { topics: [t], members: 2 } }
timeline:
  - { at: 5s, freeze: broker 3, for: 2s }
  - { id: kill, at: 12s, crash: leader of t-0, for: 15s }
  - { after: kill, delay: 3s, crash: g/1 }
  - { when: acked(p) > 700, pause: g }
  - { when: acked(p) > 1500, isolate: broker 2, for: 5s }
)";

// The results without the fingerprint and the event count. These differ, because a moved entry is scheduled later.
std::string results_of(WhatIfRun run) {
  run.result.fingerprint = run.result.events_fingerprint = "";
  run.result.events = 0;
  return result_document({run.result}) + " left " + std::to_string(run.remaining);
}

std::shared_ptr<const Scenario> scenario() { return testing::load_text(kYaml).at(0); }

TEST_CASE("a rerun without a join starts neither the member nor its producer", "[why]") {
  for (const std::string consumer : {"consumers: { g: { topics: [t], on.failure: { then: dead_letter(out) } } }",
                                     "pipelines: { copy: { from: [t], to: out, group: g } }"}) {
    const auto joining = testing::load_text(
                             "name: join\nduration: 20s\ntopics: { t: { partitions: 2 }, out: {} }\n"
                             "timeline: [{ at: 8s, join: g }]\n" +
                             consumer)
                             .at(0);
    Simulation run{without_entries(*joining, {0})};
    run.run();
    CHECK(run.view().find("g/1")->up());
    CHECK_FALSE(run.view().find("g/2")->up());
  }
}

TEST_CASE("a snapshot gives the same results for an entry at another time", "[why][prefix_snapshot]") {
  Symptom symptom;
  symptom.kind = SymptomKind::lost;
  symptom.client = "p";
  constexpr std::size_t kKill = 1;
  PrefixSnapshot prefix = PrefixSnapshot::waiting_for(*scenario(), kKill);
  for (const Duration at : {12s, 30s, 4s, 20s}) {
    CAPTURE(at / 1s);
    auto moved = std::make_shared<Scenario>(*scenario());
    moved->timeline[kKill].when.at = {at, at};
    CHECK(results_of(prefix.with_entry_at(kKill, kStart + at, symptom)) == results_of(run_what_if(*moved, symptom)));
  }
}

TEST_CASE("a rerun whose warm start fails proves nothing", "[why]") {
  const auto scenarios = testing::load_text(
      "name: x\nstart: warm\nduration: 1s\ntopics: { t: {} }\n"
      "consumers: { g: { topics: [t], config: { auto.offset.reset: none } } }\n");
  CHECK(run_what_if(*scenarios.at(0), {}).unfinished);
}

}  // namespace kafkasim::sim::prefix_snapshot_test
