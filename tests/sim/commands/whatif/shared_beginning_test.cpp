// Runs that share their beginning are those that go the whole way alone.
#include "sim/commands/whatif/shared_beginning.hpp"

#include <string>
#include <utility>

#include "sim/commands/whatif/entries.hpp"
#include "sim/present/files/result_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::shared_beginning_test {

// A blow at a fixed instant, one behind another, one that waits for a condition; a run that ends by itself.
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

// What is left out is an event all the same where its instant has come in a run that is under way.
std::string figures(TriedRun run) {
  run.result.fingerprint.clear();
  run.result.events = 0;
  return result_document({run.result}) + " left " + std::to_string(run.left);
}

std::shared_ptr<const Scenario> scenario() { return testing::load_text(kYaml).at(0); }

TEST_CASE("an entry that is left out", "[why][shared_beginning]") {
  Complaint complaint;
  complaint.kind = SymptomKind::outage;
  complaint.of = "p";
  const TriedRun whole = try_run(scenario(), complaint);
  SharedBeginning beginning{scenario()};
  for (const std::size_t entry : {4u, 1u, 2u, 0u}) {
    CAPTURE(entry);
    auto quiet = std::make_shared<Scenario>(*scenario());
    be_quiet(quiet->timeline[entry]);
    const std::optional<Instant> struck = whole.result.timeline.at(entry).at;
    REQUIRE(struck);
    CHECK(figures(beginning.without(entry, *struck, complaint)) == figures(try_run(std::move(quiet), complaint)));
  }
}

TEST_CASE("an entry that strikes at other instants", "[why][shared_beginning]") {
  Complaint complaint;
  complaint.kind = SymptomKind::lost;
  complaint.of = "p";
  constexpr std::size_t kKill = 1;
  SharedBeginning beginning = SharedBeginning::waiting_for(*scenario(), kKill);
  for (const Duration at : {12s, 30s, 4s, 20s}) {
    CAPTURE(at / 1s);
    auto moved = std::make_shared<Scenario>(*scenario());
    moved->timeline[kKill].when.at = {at, at};
    CHECK(figures(beginning.struck(kKill, kStart + at, complaint)) == figures(try_run(std::move(moved), complaint)));
  }
}

}  // namespace kafkasim::sim::shared_beginning_test
