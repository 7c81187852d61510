// The reactions in the strip above a plot, and the timeline entries that they are tied to.
#include "sim/present/plot/reactions.hpp"

#include <cmath>

#include "sim/present/plot/lanes.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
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

std::vector<double> causes_of_kind(const RunData& run, ReactionKind kind) {
  std::vector<double> causes;
  for (const Reaction& reaction : reactions_of(run))
    if (reaction.kind == kind) causes.push_back(reaction.cause);
  return causes;
}

}  // namespace

TEST_CASE("a run without faults has no reactions", "[plot][reactions]") {
  CHECK(reactions_of(run_with_entries("")).empty());
}

TEST_CASE("each of several overlapping faults gets its own reaction", "[plot][reactions]") {
  RunData run = run_with_entries(
      "{ at: 10s, crash: broker 3 }, { at: 13s, degrade: broker 1, latency: 1ms }, "
      "{ at: 15s, crash: broker 1 }, { at: 17s, slow_disk: broker 2, by: 2x }");
  CHECK(causes_of_kind(run, ReactionKind::isr_shrink) == std::vector{10.0});
  CHECK(causes_of_kind(run, ReactionKind::election) == std::vector{15.0});
  CHECK(causes_of_kind(run, ReactionKind::writes_resume).empty());
  run.result = {};  // an older result without a story has only series/changes.csv, which shows no cause
  CHECK(std::isnan(causes_of_kind(run, ReactionKind::election).at(0)));
  CHECK(reaction_times(run).empty());
}

TEST_CASE("the crash and the return of a member each lead to one rebalance", "[plot][reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: g/2, for: 60s }, { at: 20s, slow: g/1, process: 2ms }");
  CHECK(causes_of_kind(run, ReactionKind::rebalance) == std::vector{10.0, 70.0});
  const JsonValue second_round = run.result["groups"]["g"]["rebalances"].elements().back();
  CHECK(reaction_times(run).at(1) == number_of(second_round["pauses"].elements().at(0)["end_s"]));
}

TEST_CASE("a rebalance that waits for two crashed members has one cause", "[plot][reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: g/2 }, { at: 20s, crash: g/1 }");
  CHECK(causes_of_kind(run, ReactionKind::empty_group) == std::vector{10.0});
}

TEST_CASE("a producer that keeps using an isolated leader switches late", "[plot][reactions]") {
  for (const char* acks : {"1", "all"}) {
    const RunData run = run_with_entries("{ at: 10s, isolate: broker 1, except: clients, for: 18s }", acks);
    const auto kind = acks == std::string{"1"} ? ReactionKind::producer_switch : ReactionKind::writes_resume;
    CHECK(causes_of_kind(run, kind) == std::vector{10.0});
    CHECK(causes_of_kind(run, ReactionKind::in_sync).size() == 1);
  }
}

TEST_CASE("an election in a rolling restart belongs to the step that stopped the leader", "[plot][reactions]") {
  const RunData run = run_with_entries("{ at: 10s, restart: all brokers, one_by_one: true, between: 10s }");
  REQUIRE(run.marks.size() == 3);
  CHECK(run.marks[0].end < run.marks[1].begin);
  std::vector<double> leader_stops;
  for (const Mark& step : run.marks)
    if (leader_before(run, "t-0", step.begin) == step.hosts[0] ||
        leader_before(run, "t-1", step.begin) == step.hosts[0])
      leader_stops.push_back(step.begin);
  CHECK(leader_stops.size() >= 2);
  CHECK(causes_of_kind(run, ReactionKind::election) == leader_stops);
}

TEST_CASE("a stored reaction has its machines and its cause", "[plot][reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: broker 1, for: 20s }, { at: 60s, elect: t }");
  std::string elections;
  for (const JsonValue& reaction : run.result["reactions"].elements())
    if (reaction["kind"].string() == "election")
      elections += reaction["partitions"].text() + " " + reaction["former"].string() + " > " +
                   reaction["host"].string() + ": " + reaction["cause"]["kind"].string() + " " +
                   std::to_string(std::lround(number_of(reaction["cause"]["at_s"]))) + "\n";
  CHECK(elections == R"(["t-0"] broker 1 > broker 2: fault 10
["t-1"] broker 1 > broker 3: fault 10
["t-0"] broker 2 > broker 1: action 60
["t-1"] broker 3 > broker 1: action 60
)");
}

TEST_CASE("only the fault of the former coordinator moves the coordinator", "[plot][reactions]") {
  const RunData run = run_with_entries("{ at: 10s, crash: coordinator of g }");
  CHECK(groups_without_coordinator(run, run.marks.at(0)).size() == 1);
  Mark other = run.marks.at(0);
  other.hosts = {other.hosts.at(0) == "broker 1" ? "broker 2" : "broker 1"};
  CHECK(groups_without_coordinator(run, other).empty());
}

TEST_CASE("a label that is narrower than its lane is complete at any position", "[plot][reactions]") {
  const std::string label = "producer switches after 31.2 s";
  for (const bool is_arrow : {false, true})
    for (const double begin : {0, 20, 40, 60}) {
      const EventLane lane{"", 1, 1, 2, {{begin, begin + 31, label, {}, "", is_arrow}}};
      CHECK(place_events(lane, 100, text_width(label) + 1).at(0).event.label == label);
    }
}

TEST_CASE("the labels of a crowded strip do not overlap at any width", "[plot][reactions]") {
  const RunData run =
      run_with_entries("{ every: 15s, shutdown: leader of t-0, for: 3s }, { every: 20s, restart: g/1 }");
  const std::span<const RunData> column{&run, 1};
  for (const double width : {16.0, 24.0, 70.0}) {
    const Panel strip = timeline_strips({&column, 1}, time_axis(run.last), width).columns.front();
    CHECK(strip.height <= 7.5);
    CHECK(strip.labels.size() >= 2);
    for (const TextLabel& label : strip.labels) {
      const double em = run.last / width, end = label.x + text_width(label.text) * em;
      CHECK((label.x >= 0 && end <= run.last + 2 * em));
      for (const TextLabel& other : strip.labels)
        CHECK((&other == &label || other.y != label.y || other.x < label.x || other.x >= end));
    }
  }
}

}  // namespace kafkasim::sim
