// Expectations, output files and logging never change the events of a run.
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <sstream>
#include <string>
#include <vector>

#include "sim/api/run.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "tests/support/added_expectations.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::observer_independence_test {
namespace {

using testing::all_metric_calls;
using testing::load;
using testing::load_text;
using testing::with_expectations;
using testing::with_timeline_expectations;

std::string fingerprint_of(std::shared_ptr<const Scenario> scenario) {
  Simulation run{std::move(scenario)};
  run.run();
  return run.fingerprint().hex();
}

std::vector<std::string> some_lessons() {
  std::vector<std::string> files = testing::shipped_scenarios();
  std::erase_if(files, [&](const std::string& file) { return !testing::in_sample(file, 48); });
  files.insert(files.end(), {"reality/share.leader-kill.active-members.yaml", "reality/k848.slow-member.yaml"});
  return files;
}

}  // namespace

TEST_CASE("no metric changes a lesson, whatever its arguments are and whenever it is evaluated", "[asking][soak]") {
  for (const std::string& file : some_lessons()) {
    const auto scenario = load(file).front();
    INFO(file);
    Simulation plain{scenario};
    plain.run();
    if (plain.events() > 300'000 && testing::soak_seed() == 0) continue;  // all metrics make each event expensive
    Simulation observed{with_expectations(*with_timeline_expectations(*scenario), all_metric_calls(*scenario))};
    observed.run();
    CHECK(observed.fingerprint().hex() == plain.fingerprint().hex());
    // Each metric can also be evaluated.
    const View view = observed.view();
    CHECK(evaluate_expectations(view, judge(view)).size() > 100);
  }
}

// Catch-up reads compete for the disk with the writeback of new records. The history drops old records as far as
// retention and the consumers allow.
const char* const kLongRun = R"(
name: backlog and retention
duration: 6min
cluster: { host: { page.cache: 1MB }, disk: { throughput: 100MB/s, writeback: 5s } }
topics:
  t: { partitions: 2, config: { internal.segment.bytes: 1000000, retention.bytes: 3000000 } }
  old: { assignment: [[1]], preload: { records: 2000, spacing: 1s, value.size: 1MB } }
producers:
  live: { topic: t, rate: 40/s, value.size: 10KB }
  plain: { topic: t, rate: 50/s, config: { enable.idempotence: false } }
consumers:
  backfill: { topics: [old], config: { auto.offset.reset: earliest } }
  reader: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 60s, crash: leader of t-0, for: 20s }
  - { at: 150s, cut: broker 2, from: broker 1, for: 40s }
)";

TEST_CASE("dropping old records from the history changes neither disks, retention nor results", "[asking][soak]") {
  const auto plain = load_text(kLongRun).front();
  const auto observed = with_expectations(*plain, {"count(batches(t-0)) > 0", "in_log(live) >= 0 ever"});
  REQUIRE(gc_roots(*plain).empty());
  REQUIRE(gc_roots(*observed).size() == 2);
  Simulation with_gc{plain}, without_gc{observed};
  with_gc.run();
  without_gc.run();
  CHECK(with_gc.fingerprint().hex() == without_gc.fingerprint().hex());
  const Verdict a = judge(with_gc.view()), b = judge(without_gc.view());
  for (const auto& [host, producer] : b.producers) {
    const RecordVerdict& seen = a.producers.at(host).all;
    const RecordCounts& counts = with_gc.view().history().producer(host)->counts;
    CHECK(counts == without_gc.view().history().producer(host)->counts);
    CHECK(counts.removed > 0);
    CHECK(seen.in_log.total() == producer.all.in_log.total());
    CHECK(seen.lost.dates() == producer.all.lost.dates());
    CHECK(seen.duplicated.dates() == producer.all.duplicated.dates());
    CHECK(seen.reordered.dates() == producer.all.reordered.dates());
  }
  for (const auto& [name, group] : b.groups) {
    CHECK(a.groups.at(name).all.skipped.total() == group.all.skipped.total());
    CHECK(a.groups.at(name).all.out_of_order.dates() == group.all.out_of_order.dates());
  }
}

TEST_CASE("each record counts at its own send time, although records are passed to the producer in groups",
          "[asking]") {
  const char* const text = R"(
name: a producer
duration: 2s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s, stop: 1500ms } }
timeline: [{ at: 1005ms, expect: sent(p) == 101 }]
)";
  const auto plain = load_text(text).front();
  const auto observed = with_expectations(
      *plain, {"sent(p) == 51 at 505ms", "time(sent(p) >= 51) == 500ms", "max(sent(p)) == 150", "sent(p) == 150"});
  CHECK(testing::run_and_judge(observed).empty());
  CHECK(fingerprint_of(plain) == fingerprint_of(observed));
}

TEST_CASE("neither logging nor result files change a run", "[asking][soak]") {
  const auto scenario = load("durability/acks-and-a-leader-crash.yaml").front();
  const std::string plain = run_scenario(scenario, {})->fingerprint;
  const std::filesystem::path folder = std::filesystem::temp_directory_path() / "kafkasim-asking-test";
  std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder);
  for (const char* level : {"off", "error", "info", "trace"}) {
    std::ostringstream log;
    RunWatch watch{.log = &log, .log_level = level};
    CHECK(run_scenario(scenario, watch)->fingerprint == plain);
  }
  RunDocuments documents;
  documents.folder = folder;
  documents.files.trace = true;
  CHECK(run_scenario(scenario, {.output = &documents})->fingerprint == plain);
  std::filesystem::remove_all(folder);
}

}  // namespace kafkasim::sim::observer_independence_test
