// False claims of each kind are added to true findings. The checker or a rerun must reject each of them.
#include "sim/analysis/claims/checker.hpp"

#include <algorithm>
#include <functional>

#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/api/run.hpp"
#include "sim/record/result/reasons.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/wrong_numbers.hpp"

namespace kafkasim::sim::checker_test {

// The producer waits from 5 s until the failover at about 14 s. Broker 4 has no replica, and broker 3 crashes later.
constexpr const char* kScenario = R"(
name: x
duration: 30s
cluster: { brokers: 4 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 20/s } }
timeline:
  - { at: 5s, crash: broker 1 }
  - { at: 6s, crash: broker 4 }
  - { at: 25s, crash: broker 3, for: 1s }
)";

Finding& failover_outage(Result& result) {
  const auto found = std::ranges::find_if(result.findings, [](const Finding& finding) {
    return finding.kind == SymptomKind::outage && finding.scope == Finding::Scope::incident && finding.number == 1;
  });
  REQUIRE(found != result.findings.end());
  REQUIRE(found->explanation.cause == Cause::leader_dead_until_session_ends);
  return *found;
}

Result run_with(const std::function<void(Finding&)>& edit) {
  RunWatch watch;
  watch.edit_findings = [&](Result& result) { edit(failover_outage(result)); };
  return *run_scenario(testing::load_text(kScenario).at(0), watch);
}

Message crash(const char* broker, Duration at) {
  return {"impairment.crashed", {{"host", broker}, {"at", kStart + at}}};
}

// The true cause of the outage, with another broker or condition.
FindingStep leader(const Finding& outage, const char* broker, const char* condition = "cause.down") {
  FindingStep cause = outage.causes.at(0);
  cause.clause.set({"host", broker}).set({"condition", Message{condition}});
  return cause;
}

TEST_CASE("the checker removes a false clause and keeps the true ones", "[analysis]") {
  struct Row {
    const char* kind;
    Message clause;
    bool holds = false;
  };
  const Row rows[] = {
      {"a true fault", crash("broker 4", 6s), true},
      {"a coordinator that has not moved",
       {"reason.coordinator-moved", {{"former", "broker 1"}, {"leader", "broker 3"}, {"at", kStart + 7s}}}},
      {"a fault after the wait", crash("broker 3", 25s)},
      {"a fault at another time", crash("broker 4", 8s)},
      {"a fault of another broker", crash("broker 2", 5s)},
      {"a fault without its time", {"impairment.crashed", {{"host", "broker 4"}}}},
      {"a fault without its host", {"impairment.crashed", {{"at", kStart + 6s}}}},
      {"a fault with a number for its host", {"impairment.crashed", {{"host", 4}, {"at", kStart + 6s}}}},
      {"a clause without a predicate", {"finding.fatal"}}};
  Result plain = run_with([](Finding&) {});
  REQUIRE(plain.failed_claims.empty());
  for (const Row& row : rows) {
    INFO(row.kind);
    Result result =
        run_with([&](Finding& finding) { finding.explanation.steps.emplace_back(StepKind::fault, row.clause); });
    CHECK(result.failed_claims.size() == (row.holds ? 0 : 1));
    const Message expected = clauses({failover_outage(plain).explanation.reason(), row.holds ? row.clause : Message{}});
    CHECK(failover_outage(result).explanation.reason() == expected);
  }
}

TEST_CASE("the checker removes a name that does not belong", "[analysis]") {
  Result result = run_with([&](Finding& finding) {
    Message both = crash("broker 4", 6s);
    REQUIRE(both.absorb(crash("broker 2", 6s)));
    finding.explanation.steps.emplace_back(StepKind::fault, both);
  });
  CHECK(result.failed_claims.size() == 1);
  CHECK(failover_outage(result).explanation.steps.back().clause.find("host")->names ==
        std::vector<std::string>{"broker 4"});
}

TEST_CASE("one false cause removes all causes of its finding, and their id", "[analysis]") {
  const auto during = [](FindingStep cause, Duration from, Duration to) {
    cause.period = Span{kStart + from, kStart + to};
    return cause;
  };
  const FindingStep former{"cause.former-leader", {{"host", "producer p"}, {"peer", "broker 1"}, {"partition", "t-0"}}};
  Result plain = run_with([](Finding&) {});
  const Finding& outage = failover_outage(plain);
  struct Row {
    const char* kind;
    FindingStep cause;
    bool holds = false;
  };
  const Row rows[] = {
      {"a true cause", leader(outage, "broker 1"), true},
      {"a broker that never leads", leader(outage, "broker 4")},
      {"a leader that is not frozen", leader(outage, "broker 1", "cause.frozen")},
      {"a state that holds only after its period", during(former, 6s, 12s)},
      {"a state that no sample has", {"cause.backoff", {{"host", "broker 2"}, {"backoff", Duration{100ms}}}}}};
  for (const Row& row : rows) {
    INFO(row.kind);
    const Result result = run_with([&](Finding& finding) { finding.causes.push_back(row.cause); });
    CHECK(result.failed_claims.size() == (row.holds ? 0 : 1));
    const Finding& checked = result.findings.at(static_cast<std::size_t>(&outage - plain.findings.data()));
    CHECK(checked.causes.size() == (row.holds ? 2 : 0));
    CHECK(checked.explanation.cause == (row.holds ? outage.explanation.cause : Cause::unknown));
  }
}

TEST_CASE("a cause that no clause states becomes unknown", "[analysis]") {
  const Result result = run_with([](Finding& finding) {
    finding.explanation = {.cause = Cause::linger_for_a_full_batch};
    finding.causes.clear();
  });
  CHECK(result.failed_claims.size() == 1);
  for (const Finding& finding : result.findings)
    if (finding.scope == Finding::Scope::incident) CHECK(finding.explanation.cause != Cause::linger_for_a_full_batch);
}

TEST_CASE("a number that is not the measure of its finding is reported", "[analysis]") {
  Result result = run_with([](Finding&) {});
  CHECK(wrong_numbers(result).empty());
  for (Finding& finding : result.findings)
    if (finding.kind == SymptomKind::latency && finding.scope == Finding::Scope::p99) finding.amount *= 2;
  RecordFigures& figures = result.records.front().second;
  figures.set("lost", figures["lost"] + 1);
  CHECK(wrong_numbers(result).size() == 2);
}

TEST_CASE("a rerun shows that a fault during a wait had no effect on it", "[analysis]") {
  const auto scenario = testing::load_text(kScenario).at(0);
  Result result = run_with([](Finding&) {});
  Finding& finding = failover_outage(result);
  REQUIRE(finding.entries == EntrySet{0});
  finding.entries.insert(1);
  const auto outage = [](const Result& run) { return run.total["outage"]; };
  const EntryReruns reruns = [&](const std::vector<EntrySet>& removals) {
    std::vector<RemovalOutcome> trials;
    for (const EntrySet& removal : removals)
      trials.emplace_back().remaining = outage(*run_scenario(without_entries(*scenario, removal), {}));
    return trials;
  };
  const std::vector<EntryEffect> effects = entry_effects(finding, outage(result), {0, 1}, reruns);
  REQUIRE(effects.size() == 2);
  CHECK(effects[0].kind == EntryEffect::Kind::moves);
  CHECK(effects[1].kind == EntryEffect::Kind::none);
}

}  // namespace kafkasim::sim::checker_test
