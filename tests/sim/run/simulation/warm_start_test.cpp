// `start: warm`: the state at time 0, what the observers know of it, and the scenarios that cannot start warm.
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/api/run.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/observer.hpp"
#include "tests/support/added_expectations.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/json_patterns.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::warm_start_test {
namespace {

const std::string kGroup = R"(name: warm
start: warm
duration: 15s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 4/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 2 } }
)";

std::vector<std::shared_ptr<const Scenario>> healthy_scenarios() {
  auto scenarios = testing::load("../tests/scenarios/rules/start/warm-group.yaml");
  for (auto& scenario : testing::load("../tests/scenarios/rules/start/warm-applications.yaml"))
    scenarios.push_back(scenario);
  return scenarios;
}

testing::CliResult run_with(const std::string& text, const std::vector<std::string>& changes) {
  const testing::Scratch scratch;
  std::vector<std::string> arguments{"run", scratch.write(text, "s.yaml"), "--json"};
  for (const std::string& change : changes) arguments.insert(arguments.end(), {"--set", change});
  return testing::run_cli(arguments);
}

struct FirstRequests final : EventObserver {
  Instant heartbeat = kNever, commit = kNever;

  void noted(const World& /*world*/, HostIndex /*who*/, const Note& /*note*/) override {}
  void executing(const World& world, std::uint64_t /*number*/, const Event& event) override {
    if (event.kind != event_kind::served) return;
    const auto* request = get_if<Request>(&world.network.envelopes().at(event.payload).body);
    if (request == nullptr) return;
    if (holds_alternative<HeartbeatRequest>(*request)) heartbeat = std::min(heartbeat, event.at);
    if (holds_alternative<OffsetCommitRequest>(*request)) commit = std::min(commit, event.at);
  }
};

}  // namespace

TEST_CASE("a healthy warm run has no finding and no event", "[warm]") {
  for (const auto& scenario : healthy_scenarios()) {
    INFO(scenario->variant);
    const Result result = run_scenario(scenario, {}).value();
    // A finding without a weight is not reported. It answers `why` about a normal latency or lag.
    for (const Finding& finding : result.findings) CHECK(finding.weight == 0);
    CHECK(result.story.empty());
  }
}

TEST_CASE("the counters are 0 at time 0 of a warm run", "[warm][table]") {
  for (const auto& scenario : healthy_scenarios()) {
    if (!testing::runs_row(scenario->variant, 3)) continue;
    const Simulation run{scenario};
    for (const std::string& call : testing::all_metric_calls(*scenario)) {
      const std::string name = call.substr(0, call.find('('));
      // The first record is due at time 0.
      if (name == "sent" || find_names(name).front()->measure != Measure::counter) continue;
      INFO(scenario->variant << ": " << call);
      std::vector<Diagnostic> errors;
      CHECK(compile_condition(call, {}, *scenario, errors, false).measure(run.view()).number == 0);
    }
  }
}

TEST_CASE("the seed varies the phases of heartbeats and commits in a warm run", "[warm]") {
  std::set<std::int64_t> heartbeats, commits;  // whole seconds
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Simulation run{testing::load_text(kGroup, seed).front()};
    FirstRequests first;
    run.observe(&first);
    while (run.now() < kStart + 6s) REQUIRE(run.step());
    heartbeats.insert((first.heartbeat - kStart) / 1s);
    commits.insert((first.commit - kStart) / 1s);
  }
  CHECK(heartbeats.size() >= 3);
  CHECK(commits.size() >= 3);
}

TEST_CASE("the report and the command state know the owners at time 0 of a warm run", "[warm]") {
  std::string page;
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.page = &page;
  run_scenario(testing::load_text(kGroup).front(), watch);
  CHECK(page.contains(R"("owners":[[0,"g/1",["t-0"]],[0,"g/2",["t-1"]]])"));
  const testing::Scratch scratch;
  const std::string state = testing::run_cli({"state", scratch.write(kGroup, "s.yaml"), "--at", "0s", "--json"}).out;
  for (const char* client : {"\"p\"", "\"g/1\"", "\"g/2\""}) CHECK(state.contains(client));
}

TEST_CASE("an early fault in a warm run is explained as a fault of working clients", "[warm]") {
  struct Row {
    std::string change, entry, patterns;
  };
  const Row rows[] = {
      {"consumers.g.static=true", "at: 0s, crash: g/1, for: 8s", "cause.member-kept\n! cause.rebalance"},
      {"consumers.g.commit=auto", "at: 0s, shutdown: g, for: 5s", "story.group-resumes\n! story.group-forms"},
      {"consumers.g.commit=none", "at: 1s, shutdown: g, for: 5s", "finding.skipped\n! finding.started-at-end"},
      {"consumers.g.share=true", "at: 0s, crash: leader of t-0", "! finding.skipped\n! story.share.started"},
      {"producers.p={ topic: t, rate: 4/s, transaction: { every: 3s }, config: { transactional.id: p } }",
       "at: 1s, fence: p", "reason.fenced-by-admin"}};
  for (const Row& row : rows) {
    INFO(row.change);
    const auto result = run_with(kGroup + "timeline: [{ " + row.entry + " }]\n", {row.change});
    CHECK(test::unmet_patterns(result.out, row.patterns).empty());
  }
}

TEST_CASE("a scenario that cannot start warm gets an error with the reason", "[warm]") {
  const std::pair<const char*, const char*> rows[] = {
      {"topics.t.preload={ records: 1 }", "'preload'"},
      {"consumers.g.config.auto.offset.reset=none", "NoOffsetForPartitionException"},
      {"consumers.g.config.session.timeout.ms=4000", "InvalidSessionTimeoutException"},
      {"cluster.config.group.max.size=1", "GroupMaxSizeReachedException"}};
  for (const auto& [change, reason] : rows) {
    const auto result = run_with(kGroup, {change});
    INFO(result.err);
    CHECK(result.code == 2);
    CHECK(result.err.contains("s.yaml:2"));
    CHECK(result.err.contains(reason));
  }
}

// Without the broker's setting, the coordinator rejects the member's session timeout.
TEST_CASE("shrink passes over a candidate that cannot start warm", "[warm][soak]") {
  const testing::Scratch scratch;
  const std::string text = R"(name: short session
start: warm
duration: 6s
cluster: { config: { group.min.session.timeout.ms: 1000 } }
topics: { t: {} }
consumers: { g: { topics: [t], config: { session.timeout.ms: 4000 } } }
timeline: [{ at: 1s, crash: g/1 }]
expect: [members(g) == 1 at 6s]
)";
  const auto result = testing::run_cli({"shrink", scratch.write(text, "s.yaml")});
  CHECK(result.code == 0);
}

}  // namespace kafkasim::sim::warm_start_test
