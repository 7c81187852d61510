// The steps of the findings on records: their kinds, their machines, their order and the effects of their faults.
#include <string>
#include <vector>

#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/reasons.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::steps_test {

// "KIND(MACHINES)" for each step. A fault without a proven effect has a question mark.
std::string outline(const Finding& finding) {
  std::vector<std::string> steps;
  for (const FindingStep& step : finding.explanation.steps) {
    std::string& text = steps.emplace_back(name(step.kind));
    for (const std::string& host : step.host_names) text += ":" + host.substr(host.rfind(' ') + 1);
    if (step.is_fault() && step.effect == FaultEffect::none) text += "?";
  }
  return joined(steps, " ");
}

struct Row {
  const char* title;
  const char* scenario;
  SymptomKind kind;
  std::vector<std::string> histories;  // in the order of the findings, without repeats
};

constexpr const char* kOnePartition = "start: warm\nduration: 30s\ntopics: { t: { assignment: [[1, 2, 3]] } }\n";

std::vector<Row> rows() {
  return {
      {"the followers freeze before the leader crashes",
       "producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }\n"
       "timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }, { at: 10s, crash: broker 1 }]\n",
       SymptomKind::lost,
       {"acknowledged:1 fault:2 fault:1 not_replicated:2 event:1"}},
      {"a slow link delays the fetches",
       "producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }\n"
       "timeline: [{ at: 2s, degrade: broker 1, to: followers of t-0, latency: 300ms }, { at: 10s, crash: broker 1 "
       "}]\n",
       SymptomKind::lost,
       {"acknowledged:1 fault:1 fault:1 not_replicated:2 event:1"}},
      {"a frozen leader appends some records after the election, and never gets the others",
       "producers: { p: { topic: t, rate: 20/s, config: { acks: 0 } } }\n"
       "timeline: [{ at: 5s, freeze: broker 1, for: 14s }]\n",
       SymptomKind::lost,
       {"acknowledged:1 fault:1 never_appended:1", "acknowledged:1 fact:1 fault:1?",
        "acknowledged:1 fault:1 former_leader:1 appended:1 event:1", "acknowledged:1 fact:1"}},
      {"a member crashes before its commit",
       "producers: { p: { topic: t, rate: 20/s } }\nconsumers: { g: { topics: [t] } }\n"
       "timeline: [{ at: 8s, crash: g/1, for: 1s }]\n",
       SymptomKind::duplicated,
       {"fault:g/1 resumed"}},
      {"a slow member exceeds its poll interval",
       "producers: { p: { topic: t, rate: 20/s } }\n"
       "consumers: { g: { topics: [t], config: { max.poll.interval.ms: 3000 } } }\n"
       "timeline: [{ at: 8s, sleep: g/1, for: 5s }]\n",
       SymptomKind::duplicated,
       {"fault:g/1 decision:g/1 resumed"}},
  };
}

TEST_CASE("the steps of a history have their machines and are in the order of time", "[analysis]") {
  for (const Row& row : rows()) {
    INFO(row.title);
    const Result result =
        *run_scenario(testing::load_text(std::string{"name: x\n"} + kOnePartition + row.scenario).at(0), {});
    std::vector<std::string> histories;
    for (const Finding& finding : result.findings)
      if (finding.kind == row.kind && (histories.empty() || histories.back() != outline(finding)))
        histories.push_back(outline(finding));
    CHECK(histories == row.histories);
    // `why` tells the problem in the words of the summary.
    for (const Problem& problem : result.problems)
      if (problem.kind == row.kind && problem.is_sum && !problem.parts.empty()) {
        const Answer answer = explain(result, *named_symptom(result, row.kind, 0, problem.client));
        CHECK(answer.causes() == problem_details(problem));
      }
  }
}

TEST_CASE("records stay apart if one replica lost some and truncated the others", "[analysis]") {
  const Result result =
      *run_scenario(testing::load_text("name: x\nstart: warm\nduration: 60s\n"
                                       "topics: { audit: { partitions: 2, config: { min.insync.replicas: 2 } } }\n"
                                       "producers: { app: { topic: audit, rate: 60/s, key: uniform(100) } }\n"
                                       "timeline: [{ at: 42s, power_loss: all brokers, for: 10s }]\n")
                        .at(0),
                    {});
  std::size_t with_truncation = 0;
  for (const Finding& finding : result.findings) {
    const FindingStep *unflushed = finding.explanation.find(StepKind::not_flushed),
                      *truncation = finding.explanation.find(StepKind::event);
    if (unflushed == nullptr || truncation == nullptr) continue;
    ++with_truncation;
    for (const HostIndex broker : truncation->hosts) CHECK(!unflushed->is_about(broker));
  }
  CHECK(with_truncation > 1);
}

}  // namespace kafkasim::sim::steps_test
