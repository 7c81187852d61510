// The analysis against tables of scenarios: which finding answers a question, with which cause and which facts.
#include <algorithm>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/api/run.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/present/advice/answer_json.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/analysis_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/json_patterns.hpp"
#include "tests/support/run.hpp"
#include "tests/support/whole_answer.hpp"

namespace kafkasim::sim::causes_test {

Result analyzed(const std::string& scenario) { return *run_scenario(testing::load_text(scenario).at(0), {}); }

std::optional<Symptom> symptom_about(const Result& result, const std::string& subject, const std::string& client) {
  if (subject == "worst") return asked_symptom(result, {}, "");
  const WhySubject read = read_subject(subject).value();
  return read.expectation > 0 ? expectation_symptom(result, read.expectation - 1) : asked_symptom(result, read, client);
}

// The head of causes.txt describes the format.
void check_case(const test::Case& row, const Result& result) {
  INFO(row.title << "\n" << row.input);
  CHECK(result.failed_claims == std::vector<std::string>{});
  std::string subject, client, cause;
  std::istringstream{row.title} >> subject >> client >> cause;
  nlohmann::json json;
  std::string text;
  if (subject == "run") {
    json = nlohmann::json::parse(result_document({result}));
    json["story"] = test::story_tree(result.story);
    for (const Finding& finding : result.findings)
      if (finding.weight > 0) json["findings"].push_back(test::finding_tree(finding));
  } else {
    const std::optional<Symptom> symptom = symptom_about(result, subject, client);
    CHECK((symptom ? symptom->client : "nobody") == client);
    if (!symptom) return;
    const Answer answer = explain(result, *symptom);
    json = nlohmann::json::parse(answer_json(answer));
    json["headline"] = test::message_tree(answer.headline);
    json["story"] = test::story_tree(answer.story);
    json["finding"] = answer.finding.symptom ? test::finding_tree(answer.finding) : nullptr;
    for (const Message& reason : answer.reasons) json["reasons"].push_back(test::message_tree(reason));
    text = whole_answer_text(answer);
    INFO(text);
    if (subject == "worst" && !symptom->expectation) CHECK(answer.amount == result.problems.at(0).total);
    CHECK(id_of(answer.finding.explanation.cause) == (cause == "unknown" ? "" : cause));
  }
  INFO(text);
  INFO(json[subject == "run" ? "findings" : "finding"].dump());
  CHECK(test::unmet_patterns(json.dump(), row.expected) == "");
}

TEST_CASE("a problem has the right cause and cites the right facts", "[why][analysis][table]") {
  std::vector<test::Case> rows = test::read_cases(test::source_path("tests/sim/analysis/causes/causes.txt"));
  REQUIRE(rows.size() > 100);
  std::erase_if(rows, [](const test::Case& row) { return !testing::runs_row(row.title, 4); });
  std::vector<std::shared_ptr<const Scenario>> scenarios;
  for (const test::Case& row : rows) scenarios.push_back(testing::load_text(row.input).at(0));
  std::vector<std::optional<Result>> results(rows.size());
  OrderedWork pieces;
  pieces.work = [&](std::size_t i) { results[i] = run_scenario(scenarios[i], {}); };
  pieces.done = [&](std::size_t i) {
    check_case(rows[i], *std::exchange(results[i], std::nullopt));
    return true;
  };
  run_ordered(rows.size(), all_cores(), pieces);
}

TEST_CASE("scenarios of other tests and lessons have the causes that they are about", "[analysis][soak]") {
  std::istringstream lines{test::read_text(test::source_path("tests/sim/analysis/causes/causes_in_files.list"))};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with('#')) continue;
    INFO(line);
    std::string cause, problem, client, file, variant;
    std::istringstream{line} >> cause >> problem >> client >> file >> variant;
    const std::vector<Scenario> variants = load_scenario_file(test::source_path(file), {}).scenarios;
    const auto scenario =
        std::ranges::find_if(variants, [&](const auto& candidate) { return candidate.variant == variant; });
    REQUIRE(scenario != variants.end());
    const Result result = *run_scenario(std::make_shared<Scenario>(*scenario), {});
    CHECK(std::ranges::any_of(result.findings, [&](const Finding& finding) {
      return id_of(finding.explanation.cause) == cause && name(finding.kind).starts_with(problem) &&
             finding.client == client;
    }));
  }
}

TEST_CASE("the problem of indeterminate records says how many of them are in the log", "[analysis]") {
  const Result result = analyzed(
      "name: x\nduration: 10s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 50/s } }\n"
      "timeline: [{ at: 3s, hold: Produce response, to: p, for: 4s }, { at: 5s, crash: p, for: 3s }]\n");
  REQUIRE(result.problems.at(0).figure == Figure::indeterminate);
  const MessageArgument* stored = result.problems[0].statement.find("stored");
  REQUIRE(stored != nullptr);
  CHECK(stored->number > 0);
  CHECK(stored->number == result.total["in_log"] - result.total["acked"]);
}

TEST_CASE("the problem of redeliveries has the count of repeated records that the table has", "[analysis]") {
  const Result result = analyzed(
      "name: x\nstart: warm\nduration: 30s\ntopics: { t: { partitions: 2 } }\n"
      "producers: { p: { topic: t, rate: 100/s, key: uniform(50) } }\n"
      "consumers: { g: { topics: [t], members: 2, config: { max.poll.interval.ms: 5000 } } }\n"
      "timeline: [{ at: 3s, slow: g/1, process: 200ms, for: 15s }]\n");
  const std::int64_t again = result.delivery.front().second["processed_again"];
  REQUIRE(again > 0);
  for (const Problem& problem : result.problems)
    if (problem.figure == Figure::redelivered) CHECK(problem.statement.find("count")->number == again);
}

TEST_CASE("every cause has a case", "[analysis]") {
  constexpr Cause kCauses[] = {
#define KAFKASIM_CAUSE(name, ...) Cause::name,
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
  };
  std::string text;
  for (const char* file :
       {"analysis/causes/causes.txt", "analysis/causes/causes_in_files.list", "advice/why/questions.txt"})
    text += test::read_text(test::source_path("tests/sim/") + file);
  std::ranges::replace_if(text, [](char next) { return next == '=' || next == ';' || next == '\n'; }, ' ');
  std::string lacking;
  for (const Cause cause : kCauses) {
    // Only real clients have these causes, so their cases are in tests/sim/serve/gateway.
    const bool needs_real_client = cause == Cause::sequence_reused || cause == Cause::not_sent_again ||
                                   cause == Cause::latency_of_retries || cause == Cause::latency_of_one_request ||
                                   cause == Cause::resumed_at_the_commit;
    if (!needs_real_client && !text.contains(" " + id_of(cause) + " ")) lacking += id_of(cause) + " ";
  }
  CHECK(lacking == "");
}

TEST_CASE("a failed expectation that wants a larger problem than occurred is recognized", "[why][analysis]") {
  struct Row {
    const char* expected;
    bool expects_more;
  };
  const Row rows[] = {{"gap(p) > 20s", true},
                      {"gap(p) < 2s", false},
                      {"acked(p) > 5000", false},
                      {"lost(p) >= 5", true},
                      {"lost(p) == 5", true},
                      {"rebalances(g) between 4 and 9", true},
                      {"unavailable(t-0) < 1s", false},
                      {"committed_lag(g) > 100000", true},
                      {"max(committed_lag(g)) > 100000", true},
                      {"delivered(g) == 5000", false}};
  std::string scenario =
      "name: x\nduration: 20s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s } }\n"
      "consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }\n"
      "timeline: [{ at: 8s, crash: leader of t-0, for: 5s }]\nexpect:\n";
  for (const Row& row : rows) scenario += std::string{"  - "} + row.expected + "\n";
  const Result result = analyzed(scenario);
  REQUIRE(result.expectations.size() == std::size(rows));
  for (std::size_t i = 0; i < std::size(rows); ++i) {
    INFO(rows[i].expected);
    CHECK_FALSE(result.expectations[i].holds);
    const Symptom symptom = expectation_symptom(result, i);
    CHECK(symptom.expects_more == rows[i].expects_more);
    CHECK(explain(result, symptom).headline.id() == "why.check-failed");
  }
  const std::optional<Symptom> worst = asked_symptom(result, {}, "");
  REQUIRE(worst);
  CHECK_FALSE(worst->expects_more);
}

}  // namespace kafkasim::sim::causes_test
