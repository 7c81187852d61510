// The phases of the search for remedies. A script gives the result of each rerun, so nothing is simulated.
#include "sim/advice/why/remedy_search.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "sim/scenario/change/key_values.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::remedy_search_test {

constexpr const char* kScenario = R"(
name: x
duration: 10s
topics: { t: {} }
producers:
  p: { topic: t, rate: 10/s, config: { acks: 1, linger.ms: 50, request.timeout.ms: 1000, delivery.timeout.ms: 60000 } }
timeline: [{ at: 1s, crash: broker 1 }]
)";
constexpr std::int64_t kHarm = 100;
constexpr std::int64_t kNoResult = -1;
constexpr const char* kAcksAll = "producers.p.config.acks=all";
constexpr const char* kMinIsr = "topics.t.config.min.insync.replicas=2";
constexpr const char* kFlush = "topics.t.config.flush.messages=1";
constexpr const char* kDelivery = "producers.p.config.delivery.timeout.ms=120000";

bool has(const Scenario& scenario, const char* text) {
  const Change change = Change::parse(text);
  return current_value(change.path(), scenario) == change.yaml();
}

// Returns the harmed records of a run.
using Script = std::function<std::int64_t(const Scenario&)>;

Script fixed_by(const char* change) {
  return [change](const Scenario& scenario) { return has(scenario, change) ? 0 : kHarm; };
}

WhatIfRun scripted_run(const Scenario& scenario, std::int64_t harm) {
  WhatIfRun run{.result = {}, .unfinished = harm == kNoResult};
  run.result.seed = scenario.seed;
  run.result.fingerprint = std::to_string(harm);
  for (const ShowLine& line : scenario.show)
    run.result.shown.push_back({.label = "", .value = "", .measured = Value::integer(harm), .expression = line.text});
  EntryResult& fault = run.result.timeline.emplace_back();
  fault.at = kStart + 1s;
  fault.hosts = {scenario.timeline.front().targets.front().text};
  return run;
}

struct Search {
  Search(SymptomKind kind, Cause cause) {
    finding.kind = kind;
    finding.amount = kHarm;
    finding.explanation.cause = cause;
  }

  void run(const Script& script, SearchBudget* budget = nullptr) {
    const testing::Scratch folder;
    const auto scenario = testing::load_text(kScenario).front();
    WhatIfPlan plan{.file = folder.write(kScenario), .overrides = {}, .variant = "", .budget = budget};
    plan.run = [&](const Scenario& changed, const Symptom&, const RunBudget&) {
      ++runs;
      return scripted_run(changed, script(changed));
    };
    const Result before = scripted_run(*scenario, kHarm).result;
    Reruns reruns{plan, scenario, before, {.kind = finding.kind, .client = "p", .finding = finding}};
    REQUIRE(begin_reruns_and_choose_metric(reruns, finding));
    remedies = find_remedies(reruns, finding);
  }

  // The reported remedy with only this change.
  const Remedy& remedy(const char* change) const {
    const auto found = std::ranges::find_if(remedies, [&](const Remedy& remedy) {
      return remedy.proposal.change.text() == change && !remedy.proposal.prerequisite;
    });
    REQUIRE(found != remedies.end());
    return *found;
  }

  std::vector<std::string> fixes() const {
    std::vector<std::string> texts;
    for (const Remedy& remedy : remedies)
      if (remedy.removes_symptom())
        texts.push_back(remedy.proposal.change.text() +
                        (remedy.proposal.prerequisite ? " " + remedy.proposal.prerequisite->text() : ""));
    return texts;
  }

  Finding finding;
  std::vector<Remedy> remedies;
  int runs = 0;
};

using Texts = std::vector<std::string>;

TEST_CASE("a fix for the cause is confirmed with other targets and seeds, and hides its pairs", "[why][search]") {
  Search search{SymptomKind::lost, Cause::acked_by_leader_alone};
  search.run(fixed_by(kAcksAll));
  CHECK(search.fixes() == Texts{kAcksAll});
  const Remedy& fix = search.remedy(kAcksAll);
  CHECK(fix.is<outcomes::Prevents>());
  CHECK(fix.confirmation.targets == 2);
  CHECK(fix.confirmation.seeds.prevented == 4);
  CHECK(search.remedy(kMinIsr).is<outcomes::HasNoEffect>());
  CHECK(search.remedy("topics.t.config.unclean.leader.election.enable=false").is<outcomes::AlreadySet>());
}

TEST_CASE("the reruns of a change decide its outcome", "[why][search]") {
  const struct {
    const char* name;
    Script with_change;
    RemedyOutcome outcome;
  } rows[] = {
      {"one seed keeps the harm", [](const Scenario& s) { return s.seed == 3 ? kHarm : 0; },
       outcomes::PreventsSometimes{}},
      {"one target keeps it", [](const Scenario& s) { return s.timeline[0].targets[0].text == "broker 3" ? kHarm : 0; },
       outcomes::DependsOnTarget{}},
      {"a tenth remains", [](const Scenario&) { return kHarm / 10; }, outcomes::Reduces{}},
      {"only the first seed gains", [](const Scenario& s) { return s.seed == 1 ? kHarm / 10 : kHarm; },
       outcomes::DoesNotSuffice{}},
      {"it doubles", [](const Scenario&) { return 2 * kHarm; }, outcomes::Worsens{}},
      {"the run does not end", [](const Scenario&) { return kNoResult; }, outcomes::Unfinished{}},
  };
  for (const auto& row : rows) {
    INFO(row.name);
    Search search{SymptomKind::lost, Cause::acked_by_leader_alone};
    search.run([&](const Scenario& scenario) { return has(scenario, kAcksAll) ? row.with_change(scenario) : kHarm; });
    CHECK(search.remedy(kAcksAll).outcome.index() == row.outcome.index());
  }
}

TEST_CASE("a doubled limit gets a run of twice the length", "[why][search]") {
  Search search{SymptomKind::failed, Cause::client_not_running};
  search.run([](const Scenario& scenario) { return has(scenario, kDelivery) && scenario.duration == 10s ? 0 : kHarm; });
  CHECK(search.remedy(kDelivery).is<outcomes::Postpones>());
  CHECK(search.remedy(kDelivery).confirmation.longer_run == 20s);
}

TEST_CASE("a value that helps in part leads to the next one", "[why][search]") {
  constexpr const char* kLonger = "producers.p.config.delivery.timeout.ms=300000";
  Search search{SymptomKind::failed, Cause::client_not_running};
  search.run(
      [&](const Scenario& scenario) { return has(scenario, kDelivery) ? kHarm / 10 : fixed_by(kLonger)(scenario); });
  CHECK(search.fixes() == Texts{kLonger});
}

TEST_CASE("the fixes of a lesser cause follow those of the main one", "[why][search]") {
  Search search{SymptomKind::lost, Cause::compacted};
  search.finding.explanation.lesser_causes = {Cause::only_one_copy};
  search.run(fixed_by(kFlush));
  CHECK(search.fixes() == Texts{kFlush});
}

TEST_CASE("failed sends get the usual fixes if their cause has none", "[why][search]") {
  constexpr const char* kCompression = "producers.p.config.compression.type=zstd";
  Search search{SymptomKind::failed, Cause::compacted};
  search.run(fixed_by(kCompression));
  CHECK(search.fixes() == Texts{kCompression});
}

TEST_CASE("a setting whose default helps becomes the cause of a finding without one", "[why][search]") {
  constexpr const char* kDefault = "producers.p.config.linger.ms=5";
  Search search{SymptomKind::lost, Cause::unknown};
  search.run(fixed_by(kDefault));
  CHECK(search.remedy(kDefault).proposal.restores_default);
  CHECK(search.finding.explanation.cause == Cause::setting_of_its_own);
}

TEST_CASE("the default of a client's limit is tried beside a fix that does not correct the design", "[why][search]") {
  constexpr const char* kDefault = "producers.p.config.request.timeout.ms=30000";
  Search search{SymptomKind::lost, Cause::acked_by_leader_alone};
  search.run([&](const Scenario& scenario) {
    return has(scenario, kMinIsr) && !has(scenario, kAcksAll) ? 0 : fixed_by(kDefault)(scenario);
  });
  CHECK(search.fixes() == Texts{kMinIsr, kDefault});
}

TEST_CASE("two changes that help only together are found as a pair", "[why][search]") {
  Search search{SymptomKind::lost, Cause::acked_by_leader_alone};
  search.run([](const Scenario& scenario) { return has(scenario, kMinIsr) ? fixed_by(kFlush)(scenario) : kHarm; });
  CHECK(search.fixes() == Texts{std::string{kMinIsr} + " " + kFlush});
}

TEST_CASE("a change that weakens a guarantee comes last", "[why][search]") {
  Search search{SymptomKind::lost, Cause::last_in_sync_replica_away};
  search.run(fixed_by("topics.t.config.unclean.leader.election.enable=true"));
  REQUIRE(search.fixes().size() == 1);
  CHECK(search.remedies.back().removes_symptom());
  CHECK(!is_fix(search.remedies.back()));
}

TEST_CASE("a search ends with its budget, and says so", "[why][search]") {
  constexpr int kRuns = 2;
  SearchBudget budget{.total = kRuns * work_of(Result{})};
  Search search{SymptomKind::lost, Cause::acked_by_leader_alone};
  search.run(fixed_by(kFlush), &budget);
  CHECK(search.runs == kRuns + 1);  // the run without a change is free
  CHECK(budget.has_cut_search);
}

}  // namespace kafkasim::sim::remedy_search_test
