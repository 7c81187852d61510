// The problems of a run: their parts, their typed causes and their order.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/api/run.hpp"
#include "sim/present/terminal/result_entries.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/whole_answer.hpp"

namespace kafkasim::sim::problems_test {

std::vector<Result> results_of(const std::string& scenario) {
  std::vector<Result> results;
  for (const auto& variant : testing::load_text(scenario)) results.push_back(*run_scenario(variant, {}));
  return results;
}

// A warm run with a topic t of four partitions, to which the producer p writes evenly.
std::vector<Result> run_with(const std::string& rest) {
  return results_of(
      "name: x\nstart: warm\nduration: 40s\ntopics: { t: { partitions: 4 } }\n"
      "producers: { p: { topic: t, rate: 20/s, partition: round_robin } }\n" +
      rest);
}

const Problem& problem_with(const Result& result, Figure figure) {
  const auto found =
      std::ranges::find_if(result.problems, [&](const Problem& problem) { return problem.figure == figure; });
  REQUIRE(found != result.problems.end());
  return *found;
}

// The text without its blanks, so that the place of a line break does not matter.
std::string unwrapped(std::string text) {
  std::erase_if(text, [](char next) { return next == ' ' || next == '\n'; });
  return text;
}

std::int64_t second_of(Instant at) { return (at - kStart + 500ms) / 1s; }

const std::string kTwoCrashes =
    "name: x\nstart: warm\nduration: 60s\n"
    "topics: { t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }\n"
    "producers: { p: { topic: t, rate: 20/s } }\nconsumers: { g: { topics: [t] } }\n"
    "timeline: [{ at: 5s, crash: broker 1 }, { at: 25s, crash: broker 2, for: 20s }]\n";

TEST_CASE("a cause has its subject, and the times of the events that begin and end it", "[problems]") {
  const Result result = results_of(kTwoCrashes)[0];
  std::vector<Instant> elections;
  for (const ClusterReaction& reaction : result.reactions)
    if (reaction.kind == ReactionKind::election) elections.push_back(reaction.at);
  REQUIRE(elections.size() == 2);
  const Problem& outage = problem_with(result, Figure::outage);
  REQUIRE(outage.parts.size() == 2);
  const ProblemCause &small_isr = outage.parts[0].causes.at(0), &failover = outage.parts[1].causes.at(0);
  CHECK(small_isr.id == Cause::min_isr_not_met);
  CHECK(small_isr.subject() == std::vector<std::string>{"t-0"});
  CHECK(small_isr.span.begin == elections[1]);
  CHECK(second_of(small_isr.span.end) == second_of(outage.parts[0].span.end));
  CHECK(failover.id == Cause::leader_dead_until_session_ends);
  CHECK(failover.subject() == std::vector<std::string>{"broker 1"});
  CHECK(second_of(failover.span.begin) == 5);
  CHECK(failover.span.end == elections[0]);
}

TEST_CASE("the failed sends of two faults each have their own cause", "[problems]") {
  const Result result = results_of(
      "name: x\nstart: warm\nduration: 30s\ntopics: { t: { assignment: [[1, 2, 3]] } }\n"
      "producers: { p: { topic: t, rate: 20/s, config: { delivery.timeout.ms: 4000, request.timeout.ms: 2000 } } }\n"
      "timeline: [{ at: 5s, isolate: p, for: 8s }, { at: 13s, crash: broker 1 }]\n")[0];
  std::int64_t of_isolation = 0, of_crash = 0;
  for (const ProblemPart& part : problem_with(result, Figure::failed).parts) {
    const bool names_producer =
        std::ranges::any_of(part.causes, [](const ProblemCause& cause) { return cause.id == Cause::client_cut_off; });
    (names_producer ? of_isolation : of_crash) += part.amount;
  }
  // The records from 5 s to 9 s expire before the crash. Those from 13 s to 17 s never wait for the isolation.
  CHECK(of_isolation >= 80);
  CHECK(of_crash >= 80);
}

TEST_CASE("the summary and why have the same causes, and the timeline has no wait", "[problems]") {
  const Result result = results_of(kTwoCrashes)[0];
  const std::string summary = unwrapped(result_text({result}, {.all_figures = true}));
  for (const Problem& problem : result.problems) {
    const std::string answer = unwrapped(whole_answer_text(explain(result, problem_symptom(result, problem))));
    for (const std::string& line : problem_details(problem)) {
      CHECK(summary.contains(unwrapped(line)));
      CHECK(answer.contains(unwrapped(line)));
    }
  }
  for (const StoryLine& line : result.story)
    for (const std::size_t finding : line.findings) CHECK(!is_wait(result.findings[finding].kind));
}

TEST_CASE("the cause of a repeated fault has the period of each repeat", "[problems]") {
  const Result result = run_with("timeline: [{ every: 10s, freeze: leader of t-0, for: 2s }]\n")[0];
  const Problem& outage = problem_with(result, Figure::outage);
  REQUIRE(outage.parts.size() == 1);
  std::set<std::int64_t> begins;
  for (const ProblemCause& cause : outage.parts[0].causes) {
    begins.insert(second_of(cause.span.begin));
    for (const Span& span : cause.again) begins.insert(second_of(span.begin));
  }
  CHECK(begins == std::set<std::int64_t>{0, 10, 20, 30});
}

TEST_CASE("a pause of just under a second does not hide a delivery gap of just over a second", "[problems]") {
  const Result result = results_of(R"(
name: x
start: warm
duration: 6.04s
settle: 0s
topics: { events: {} }
producers: { app: { topic: events, rate: 200/s } }
consumers: { g: { topics: [events], commit: sync, config: { fetch.max.wait.ms: 10 } } }
timeline: [{ at: 5s, hold: Fetch response, to: g, for: 80ms }, { at: 5.08s, crash: g/1 }]
)")[0];
  REQUIRE(result.delivery[0].second.waited >= 1s);
  CHECK(!result_text({result}, {}).contains(say("problem.none")));
}

TEST_CASE("a later and shorter wait with another cause has its own entry", "[problems]") {
  const Result result = run_with(
      "consumers: { g: { topics: [t], members: 2 } }\n"
      "timeline: [{ at: 5s, freeze: leader of t-0, for: 6s }, { at: 25s, freeze: g/2, for: 4s }]\n")[0];
  CHECK(problem_with(result, Figure::outage).total == result.total["outage"]);
  std::vector<std::int64_t> begins;
  for (const Problem& problem : result.problems)
    for (const ProblemPart& part : problem.parts)
      if (problem.client == "g" && is_in_summary({&result, 1}, problem)) {
        begins.push_back(second_of(part.span.begin));
        CHECK(part.causes.at(0).subject() == std::vector<std::string>{"consumer g/2"});
      }
  CHECK(begins == std::vector<std::int64_t>{25});
}

TEST_CASE("an overload names the members that have no partition", "[problems]") {
  const std::vector<Result> results = run_with(
      "consumers: { g: { topics: [t], process: 400ms } }\n"
      "variants: { four: { consumers.g.members: 4 }, six: { consumers.g.members: 6 } }\n");
  CHECK(results[0].problems.at(0).parts.at(0).remarks.empty());
  const Message& idle = results[1].problems.at(0).parts.at(0).remarks.at(0);
  REQUIRE(idle.find("member")->names.size() == 2);
  for (const std::string& member : idle.find("member")->names)
    CHECK(find_figures(results[1].groups[0].second.assignment, member)->empty());
  CHECK(idle.find("partitions")->number == 4);
}

TEST_CASE("each variant of a pause keeps its number of partitions", "[problems]") {
  const std::vector<Result> results = run_with(
      "consumers: { g: { topics: [t], members: 4, config: { session.timeout.ms: 20000 } } }\n"
      "timeline: [{ at: 5s, crash: g/1, for: 4s }]\n"
      "variants: { dynamic: {}, static: { consumers.g.static: true } }\n");
  const std::string text = result_entries(results, false).at(0).statement.text;
  CHECK(text.contains(" 4 partitions "));
  CHECK(text.contains("static: 1 partition,"));
}

TEST_CASE("the problem of lost records says that a group had received them", "[problems]") {
  const Result result =
      run_with("consumers: { g: { topics: [t] } }\ntimeline: [{ at: 10s, power_loss: all brokers, for: 10s }]\n")[0];
  REQUIRE(result.problems.at(0).figure == Figure::lost);
  REQUIRE(result.problems[0].remarks.size() == 1);
  CHECK(result.problems[0].remarks[0].id() == "problem.lost-all-received");
}

TEST_CASE("a setting of the whole run is a problem only if the scenario asks about it", "[problems]") {
  const auto with = [](const std::string& linger, const std::string& rest) {
    return results_of(
        "name: x\nstart: warm\nduration: 10s\ntopics: { t: {} }\nconsumers: { g: { topics: [t] } }\n"
        "producers: { p: { topic: t, rate: 10/s, config: { linger.ms: " +
        linger + " } } }\n" + rest)[0];
  };
  for (const std::string linger : {"200", "2000"}) {
    INFO(linger);
    const Result plain = with(linger, "");
    CHECK(plain.problems.empty());
    CHECK(named_symptom(plain, SymptomKind::latency, 0, "p").has_value());
    CHECK(with(linger, "expect: ['latency(p, p50) < 5s']\n").problems.empty());
    CHECK(!with(linger, "expect: ['latency(p, p50) < 10ms']\n").problems.empty());
    CHECK(!with(linger, "show: ['latency(p, p50)']\n").problems.empty());
  }
}

TEST_CASE("a long pause comes before redeliveries, and a short one after them", "[problems]") {
  const std::vector<Result> results = run_with(
      "consumers: { g: { topics: [t], members: 2, config: { heartbeat.interval.ms: 500 } } }\n"
      "timeline: [{ at: 8s, crash: g/1 }]\ncluster: { config: { group.min.session.timeout.ms: 1000 } }\n"
      "variants:\n  slow: { consumers.g.config.session.timeout.ms: 20000 }\n"
      "  fast: { consumers.g.config.session.timeout.ms: 2000 }\n");
  CHECK(results[0].problems.at(0).figure == Figure::pause);
  CHECK(results[0].problems.at(1).figure == Figure::redelivered);
  CHECK(results[1].problems.at(0).figure == Figure::redelivered);
  CHECK(results[0].problems[0].rank > results[1].problems[0].rank);
  CHECK(rank_in_class(ProblemClass::missing, 1) > rank_in_class(ProblemClass::long_wait, Duration::max() / 1ms));
}

TEST_CASE("shown redeliveries come before a long pause and the backlog of a scripted consumer", "[problems]") {
  const Result result = results_of(R"(
name: Two consumers crash
duration: 60s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 5000, spacing: 1ms, batch: 50 } } }
consumers:
  database:
    assign: [orders-0]
    process: manual
    commit: none
    config: { auto.offset.reset: earliest, max.poll.records: 100 }
  kafka: { topics: [orders], process: 20ms, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
timeline:
  - { poll: database/1, timeout: 5s }
  - { poll: database/1, timeout: 5s }
  - { poll: database/1, timeout: 5s }   # the records below offset 200 are now processed
  - { wait: delivered(kafka) >= 500, within: 40s }
  - { id: kill, crash: [database, kafka] }
  - { wait: 5s }
  - { start: kill }
  - { seek: database/1, to: 200 }
  - { poll: database/1, timeout: 5s }
show:
  - records redelivered after a crash, offset in the database: redelivered(database)
  - records redelivered after a crash, offset committed to Kafka: redelivered(kafka)
)")[0];
  CHECK(result.problems.at(0).figure == Figure::redelivered);
}

}  // namespace kafkasim::sim::problems_test
