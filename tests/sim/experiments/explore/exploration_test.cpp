// The crash points at which a pipeline loses or duplicates output. The scenario file of a crash point reproduces it.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/api/run.hpp"
#include "sim/experiments/explore/exploration.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::exploration_test {
namespace {

constexpr const char* kBiller = R"(
name: a service that reads, works and writes
duration: 40s
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 20 } }
  bills: { assignment: [[2, 3, 1]] }
  __consumer_offsets: { assignment: [[3, 1, 2]] }
pipelines:
  biller:
    from: [orders]
    to: bills
    process: 10ms
    consumer.config: { max.poll.records: 5, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 0 }
timeline:
  - { at: 20s, crash: broker 1, for: 3s }
variants:
  at-least-once: { pipelines.biller.delivery: at_least_once }
  at-most-once: { pipelines.biller.delivery: at_most_once }
  transactional: { pipelines.biller.delivery: transactional, pipelines.biller.transaction: { every: 5 records } }
)";

ExplorePlan plan_for(const std::string& variant, std::size_t jobs) {
  return {{"biller.yaml", kBiller, {}, variant, 1, false}, "biller", 5s, jobs, {}};
}

Exploration explored(const std::string& variant, std::size_t jobs = 2) {
  std::string problem;
  std::optional<Exploration> found = explore(plan_for(variant, jobs), problem);
  CHECK(problem == "");
  REQUIRE(found);
  return std::move(*found);
}

std::pair<std::int64_t, std::int64_t> effects_of(const std::string& text) {
  Loaded loaded = load_scenario("found.yaml", text);
  REQUIRE(loaded.scenarios.size() == 1);
  Simulation simulation{std::make_shared<const Scenario>(std::move(loaded.scenarios.front()))};
  simulation.run();
  Verdict verdict;
  judge_effects(simulation.view(), verdict);
  const PipelineVerdict& pipeline = verdict.pipelines.at("biller");
  return {pipeline.twice.total(), pipeline.missing.total()};
}

}  // namespace

TEST_CASE("the delivery mode decides whether a crash loses or duplicates output, and transactions do neither",
          "[explore][soak]") {
  const Exploration at_least_once = explored("at-least-once"), at_most_once = explored("at-most-once");
  const Exploration transactional = explored("transactional");
  for (const Exploration* exploration : {&at_least_once, &at_most_once, &transactional}) {
    CAPTURE(exploration->variant);
    CHECK(exploration->records == 5);
    CHECK(exploration->faults_removed);
    CHECK(exploration->crashes.size() > 50);
    CHECK(exploration->path.participants.size() == 4);
    CHECK(exploration->path.participants.front().target == "biller");
  }
  const auto any = [](const Exploration& found, std::int64_t ProcessingOutcome::* count) {
    return std::ranges::any_of(found.crashes, [&](const auto& crash) { return crash.outcome.*count > 0; });
  };
  CHECK(any(at_least_once, &ProcessingOutcome::twice));
  CHECK_FALSE(any(at_least_once, &ProcessingOutcome::missing));
  CHECK(any(at_most_once, &ProcessingOutcome::missing));
  CHECK_FALSE(any(at_most_once, &ProcessingOutcome::twice));
  CHECK(transactional.harmful_count() == 0);
  CHECK(transactional.examples.empty());
  for (const auto& [found, kind] :
       {std::pair{&at_least_once, SymptomKind::duplicated}, std::pair{&at_most_once, SymptomKind::skipped}}) {
    REQUIRE(found->examples.size() == 1);
    const std::optional<Problem>& problem = found->examples.front().problem;
    REQUIRE(problem);
    CHECK(problem->kind == kind);
    CHECK(problem->total == 5);
    CHECK(problem->parts.at(0).causes.at(0).id != Cause::unknown);
  }
}

TEST_CASE("output that was sent before its offsets were committed is duplicated completely", "[explore]") {
  for (const CrashResult& crash : explored("at-least-once").crashes) {
    if (crash.point.participant != 0) continue;
    CAPTURE(crash.point.event, phase_message(crash.point.phase, true).id());
    if (crash.point.phase == WorkPhase::in_hand) CHECK(crash.outcome.twice == 0);
    if (crash.point.phase == WorkPhase::all_sent) CHECK(crash.outcome.twice == 5);
    if (crash.point.phase == WorkPhase::both_sent) CHECK(crash.outcome.twice == 0);
  }
}

TEST_CASE("the scenario file of a crash point gives the same outcome as the forked run", "[explore][soak]") {
  for (const char* variant : {"at-least-once", "at-most-once", "transactional"}) {
    const Exploration found = explored(variant);
    const CrashScenario file{plan_for(variant, 1).file};
    for (std::size_t i = 0; i < found.crashes.size(); i += 7) {
      const CrashResult& crash = found.crashes[i];
      CAPTURE(variant, crash.point.event, found.path.participants[crash.point.participant].target);
      CHECK(effects_of(found.scenario_text(file, crash)) == std::pair{crash.outcome.twice, crash.outcome.missing});
    }
  }
}

TEST_CASE("a consumer that stores its offsets with its results has no harmful crash point", "[explore]") {
  constexpr const char* kSink = R"(
name: a sink
duration: 40s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 20 } } }
consumers:
  sink: { topics: [orders], process: 10ms, config: { max.poll.records: 5, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 } }
variants:
  after: { consumers.sink.commit: sync }
  before: { consumers.sink.commit: before }
  beside: { consumers.sink.deduplicate: offset, consumers.sink.commit: none }
)";
  struct Row {
    const char* variant;
    bool twice, missing;
  };
  for (const Row& row : {Row{"after", true, false}, Row{"before", false, true}, Row{"beside", false, false}}) {
    CAPTURE(row.variant);
    const ExplorePlan plan{{"sink.yaml", kSink, {}, row.variant, 1, true}, "sink", 5s, 2, {}};
    std::string problem;
    const std::optional<Exploration> found = explore(plan, problem);
    CHECK(problem == "");
    REQUIRE(found);
    CHECK(found->records == 5);
    std::int64_t twice = 0, missing = 0;
    for (const CrashResult& crash : found->crashes) {
      twice = std::max(twice, crash.outcome.twice);
      missing = std::max(missing, crash.outcome.missing);
      const CrashScenario file{plan.file};
      if (!crash.harmful) continue;
      Loaded loaded = load_scenario("found.yaml", found->scenario_text(file, crash));
      REQUIRE(loaded.scenarios.size() == 1);
      Simulation simulation{std::make_shared<const Scenario>(std::move(loaded.scenarios.front()))};
      simulation.run();
      for (const Outcome& line : evaluate_expectations(simulation.view(), judge(simulation.view()))) CHECK(line.holds);
    }
    for (const ExampleCrash& example : found->examples) CHECK(example.problem);
    CHECK((twice > 0) == row.twice);
    CHECK((missing > 0) == row.missing);
  }
}

TEST_CASE("a crash that makes run list a harm to any client is harmful, and a pause is not", "[explore]") {
  struct Row {
    const char *clients, *metric, *client;  // no crash is harmful if the metric is empty
  };
  const Row rows[] = {
      {"consumers: { g: { topics: [t], group: random } }", "skipped", "g"},
      {"consumers: { g: { topics: [t], deduplicate: offset, commit: none } }", "", ""},
      {"consumers: { g: { topics: [t], commit: auto } }", "processed_again", "g"},
      {"consumers: { g: { topics: [t], deduplicate: id } }\ncluster: { network: { latency: 100ms } }", "lost", "p"},
  };
  for (const Row& row : rows) {
    CAPTURE(row.clients);
    const bool loses = std::string{row.metric} == "lost";
    const std::string text =
        "name: n\nstart: warm\nduration: 8s\ntopics: { t: {} }\n"
        "producers: { p: { topic: t, rate: 10/s, config: { acks: " +
        std::string{loses ? "1" : "all"} + " } } }\n" + row.clients;
    ExplorePlan plan{{"n.yaml", text, {}, "", 1, true}, "g", loses ? 30s : 5s, 2, {}};
    std::string problem;
    const std::optional<Exploration> found = explore(plan, problem);
    REQUIRE(found);
    std::int64_t most = 0;
    for (const CrashResult& crash : found->crashes) {
      const std::int64_t count =
          crash.outcome.count_of(*row.metric == '\0' ? Figure::none : find_figure(row.metric)->figure, row.client);
      if (count <= most) continue;
      most = count;
      CHECK(crash.harmful);
      Loaded loaded = load_scenario("found.yaml", found->scenario_text(CrashScenario{plan.file}, crash));
      REQUIRE(loaded.scenarios.size() == 1);
      const std::optional<Result> run = run_scenario(std::make_shared<const Scenario>(loaded.scenarios.front()), {});
      CHECK(run->holds());
      CHECK(std::ranges::any_of(run->expectations, [&](const ExpectationResult& line) {
        return line.text == std::string{row.metric} + "(" + row.client + ") == " + std::to_string(count);
      }));
    }
    CHECK((most > 0) == (*row.metric != '\0'));
    CHECK((found->harmful_count() > 0) == (most > 0));
  }
}

TEST_CASE("an exploration does not depend on the number of threads", "[explore][soak]") {
  const std::vector<std::vector<std::string>> none{std::vector<std::string>(1000)};
  CHECK(exploration_json({explored("at-least-once", 1)}, none) ==
        exploration_json({explored("at-least-once", 3)}, none));
}

TEST_CASE("a pipeline without work has no round to crash in", "[explore]") {
  ExplorePlan plan = plan_for("at-least-once", 1);
  plan.file.overrides.add(Change::parse("pipelines.biller.start=manual"));
  std::string problem;
  CHECK_FALSE(explore(plan, problem));
  CHECK(problem == say("explore.no-round", {{"worker", "biller"}}));
}

}  // namespace kafkasim::sim::exploration_test
