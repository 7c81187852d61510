// The reactions in result.json, and the timeline entries that they are tied to.
#include <cmath>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "sim/present/plot/run_data.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::reactions_test {
namespace {

RunData run_with_entries(const std::string& timeline, const std::string& acks = "all") {
  const testing::Scratch folder;
  const std::string scenario = R"(
name: reactions
duration: 90s
topics: { t: { assignment: [[1, 2, 3], [1, 3, 2]] } }
consumers: { g: { topics: [t], members: 2, config: { partition.assignment.strategy: cooperative-sticky } } }
producers: { p: { topic: t, rate: 10/s, key: uniform(50), config: { acks: )" +
                               acks + " } } }\ntimeline: [" + timeline + "]\n";
  const testing::CliResult run = testing::run_cli({"run", folder.write(scenario), "--out", folder.path("out")});
  INFO(run.err);
  REQUIRE(run.code == 0);
  return read_run(folder.path("out"), "");
}

std::vector<JsonValue> reactions_of_kind(const RunData& run, const std::string& kind) {
  std::vector<JsonValue> reactions = run.result["reactions"].elements();
  std::erase_if(reactions, [&](const JsonValue& reaction) { return reaction["kind"].string() != kind; });
  return reactions;
}

// Reactions to the same cause count once.
std::vector<double> causes_of_kind(const RunData& run, const std::string& kind) {
  std::set<double> causes;
  for (const JsonValue& reaction : reactions_of_kind(run, kind))
    if (const double at = number_of(reaction["cause"]["at_s"]); !std::isnan(at)) causes.insert(at);
  return {std::from_range, causes};
}

}  // namespace

TEST_CASE("a run without faults has no reactions", "[reactions]") {
  CHECK(run_with_entries("").result["reactions"].elements().empty());
}

TEST_CASE("each of several overlapping faults gets its own reaction", "[reactions]") {
  const RunData run = run_with_entries(
      "{ at: 10s, crash: broker 3 }, { at: 13s, degrade: broker 1, latency: 1ms }, "
      "{ at: 15s, crash: broker 1 }, { at: 17s, slow_disk: broker 2, by: 2x }");
  CHECK(causes_of_kind(run, "isr_shrink") == std::vector{10.0, 15.0});
  CHECK(causes_of_kind(run, "election") == std::vector{15.0});
  CHECK(causes_of_kind(run, "writes_resume").empty());
}

TEST_CASE("the crash and the return of a member each lead to one rebalance", "[reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: g/2, for: 60s }, { at: 20s, slow: g/1, process: 2ms }");
  CHECK(causes_of_kind(run, "rebalance") == std::vector{10.0, 70.0});
  double last_pause_end = 0;
  for (const JsonValue& pause : run.result["groups"]["g"]["pauses"].elements())
    last_pause_end = std::fmax(last_pause_end, number_of(pause["end_s"]));
  CHECK(number_of(reactions_of_kind(run, "rebalance").back()["at_s"]) == last_pause_end);
}

TEST_CASE("a rebalance that waits for two crashed members has one cause", "[reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: g/2 }, { at: 20s, crash: g/1 }");
  CHECK(causes_of_kind(run, "empty_group") == std::vector{10.0});
}

TEST_CASE("a producer that keeps using an isolated leader switches late", "[reactions]") {
  for (const char* acks : {"1", "all"}) {
    const RunData run = run_with_entries("{ at: 10s, isolate: broker 1, except: clients, for: 18s }", acks);
    const char* kind = acks == std::string{"1"} ? "producer_switch" : "writes_resume";
    CHECK(causes_of_kind(run, kind) == std::vector{10.0});
    CHECK(reactions_of_kind(run, "in_sync").size() == 1);
  }
}

TEST_CASE("an election in a rolling restart belongs to the step that stopped the leader", "[reactions]") {
  const RunData run = run_with_entries("{ at: 10s, restart: all brokers, one_by_one: true, between: 10s }");
  REQUIRE(run.marks.size() == 3);
  CHECK(run.marks[0].end < run.marks[1].begin);
  CHECK(causes_of_kind(run, "election").size() >= 2);
  for (const JsonValue& election : reactions_of_kind(run, "election"))
    for (const Mark& step : run.marks)
      CHECK((step.begin == number_of(election["cause"]["at_s"])) == (step.hosts[0] == election["former"].string()));
}

TEST_CASE("a stored reaction has its machines and its cause", "[reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: broker 1, for: 20s }, { at: 60s, elect: t }");
  std::string elections;
  for (const JsonValue& reaction : run.result["reactions"].elements())
    if (reaction["kind"].string() == "election")
      elections += fmt::format("{} {} > {}: {} {}\n", reaction["partitions"].text(), reaction["former"].string(),
                               reaction["host"].string(), reaction["cause"]["kind"].string(),
                               std::lround(number_of(reaction["cause"]["at_s"])));
  CHECK(elections == R"(["t-0"] broker 1 > broker 2: fault 10
["t-1"] broker 1 > broker 3: fault 10
["t-0"] broker 2 > broker 1: action 60
["t-1"] broker 3 > broker 1: action 60
)");
}

TEST_CASE("only the fault of the former coordinator moves the coordinator", "[reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: coordinator of g }");
  const std::vector<JsonValue> moves = reactions_of_kind(run, "coordinator");
  REQUIRE(moves.size() == 1);
  CHECK(moves[0]["former"].string() == run.marks.at(0).hosts.at(0));
  CHECK(causes_of_kind(run, "coordinator") == std::vector{10.0});
}

}  // namespace kafkasim::sim::reactions_test
