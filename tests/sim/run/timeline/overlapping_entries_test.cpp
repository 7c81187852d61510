// Two entries that overlap on one machine: the states of its process, and the lines of the printed timeline.
#include <fmt/format.h>
#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::overlapping_entries_test {
namespace {

const std::vector<std::string> kTargets{"broker 1", "controller 101", "p", "g/1"};

// `action` is a verb and its parameters, such as "crash, for: 4s".
std::string entry(const std::string& at, const std::string& action, const std::string& target) {
  const std::size_t end = std::min(action.find(','), action.size());
  return "  - { at: " + at + ", " + action.substr(0, end) + ": " + target + action.substr(end) + " }\n";
}

// A client's graceful stop waits for a held response, so that it takes as long as that of a server.
std::string scenario_with(const std::string& first, const std::string& second, const std::string& target) {
  std::string text = R"(name: two entries
start: warm
duration: 22s
settle: 0s
cluster: { controllers: 3, host: { start: 100ms, stop: 4s }, config: { broker.heartbeat.interval.ms: 100 } }
topics: { t: {} }
producers: { p: { topic: t, rate: 2/s } }
consumers: { g: { topics: [t] } }
timeline:
)";
  const std::string held = target == "p" ? "Produce response" : "OffsetCommit response";
  if (target == "p" || target == "g/1")
    text += entry("4s", "hold, to: " + target + (first.starts_with("freeze") ? ", for: 10s" : ", for: 5s"), held);
  return text + entry("5s", first, target) + entry("7s", second, target);
}

std::string state_of(const Host& host) {
  if (!host.up()) return host.powered ? "down" : "off";
  return host.frozen ? "frozen" : host.stop_begun ? "stopping" : "running";
}

// Looks at the target near the end of each second, and lists the changes.
std::string states_in(const std::string& text) {
  Simulation simulation{testing::load_text(text, 0).at(0)};
  const World& world = simulation.world();
  std::vector<std::string> states;
  std::string last;
  for (int second = 5; second < 22; ++second) {
    const std::size_t first_entry = world.scenario().timeline.size() - 2;
    std::string state;
    while (world.now() < kStart + 1s * second + 900ms) {
      if (const auto& entries = world.timeline.entries; !entries.empty() && !entries[first_entry].hosts.empty())
        state = state_of(world.hosts[entries[first_entry].hosts.front()]);
      if (!simulation.step()) break;
    }
    if (state.empty() || state == last) continue;
    states.push_back(fmt::format("{}s {}", second, state));
    last = state;
  }
  return joined(states, ", ");
}

nlohmann::json result_of(const std::string& text) {
  const testing::Scratch scratch;
  const std::string file = scratch.path() + "/two.yaml";
  std::ofstream{file} << text;
  return nlohmann::json::parse(testing::run_cli({"run", file, "--json"}).out);
}

// The seconds at which the printed timeline says that a process runs again, after a start or a freeze.
std::vector<int> returns_in(const nlohmann::json& result) {
  std::vector<int> seconds;
  for (const auto& line : result["story"])
    if (line["message_ids"][0] == "story.running" || line["message_ids"][0] == "story.action-ends")
      seconds.push_back(line["at_s"].get<int>());
  return seconds;
}

}  // namespace

TEST_CASE("each pair of overlapping entries gives the states of the table", "[fault][table]") {
  std::ifstream table{KAFKASIM_SOURCE_DIR "/tests/sim/run/timeline/overlapping_entries.txt"};
  int rows = 0;
  for (std::string row; std::getline(table, row);) {
    if (row.empty() || row[0] == '#') continue;
    ++rows;
    std::vector<std::string> cells;
    std::istringstream parts{row};
    for (std::string cell; std::getline(parts >> std::ws, cell, '|');)
      cells.push_back(cell.substr(0, cell.find_last_not_of(' ') + 1));
    for (const std::string& target : kTargets) {
      if (!testing::runs_row(row + target, 8)) continue;
      INFO(target << ": " << row);
      CHECK(states_in(scenario_with(cells.at(0), cells.at(1), target)) == cells.at(2));
    }
  }
  CHECK(rows == 121);
}

TEST_CASE("the printed timeline shows each return of a process once", "[fault][table]") {
  const struct {
    const char *first, *second;
    std::vector<int> returns;
  } rows[] = {
      {"shutdown", "crash, for: 4s", {11}},    {"shutdown, for: 1s", "crash", {7}}, {"restart", "crash", {7}},
      {"restart", "crash, for: 4s", {11}},     {"restart", "restart", {9}},         {"crash, for: 10s", "restart", {7}},
      {"restart, down: 6s", "power_loss", {}}, {"freeze, for: 5s", "crash", {}}};
  for (const auto& row : rows)
    for (const std::string& target : kTargets) {
      if (!testing::runs_row(row.first + target + row.second, 4)) continue;
      INFO(target << ": " << row.first << " | " << row.second);
      CHECK(returns_in(result_of(scenario_with(row.first, row.second, target))) == row.returns);
    }
}

TEST_CASE("a `for` that cannot start its process gets a warning", "[fault]") {
  const std::string first = GENERATE("crash, for: 10s", "shutdown, for: 1s", "shutdown, for: 10s");
  const auto warnings = result_of(scenario_with(first, "power_loss", "broker 1"))["warnings"];
  REQUIRE(warnings.size() == 1);
  CHECK(warnings[0]["message_ids"].dump().contains("warning.kept-down"));
}

TEST_CASE("a crash after a shutdown of the same targets does not depend on the time of the exit", "[fault]") {
  const std::string cluster = "name: x\nduration: 40s\nsettle: 0s\ntopics: { t: {} }\ntimeline:\n";
  const auto broken = [&](const char* first, const char* second, const char* target, const char* expected) {
    return testing::broken(cluster + entry("2s", first, "broker 1") + entry("15s", second, target),
                           {"not alive(broker 1) at 14s", "not alive(broker 1) at 19s", expected});
  };
  CHECK(broken("shutdown", "crash, for: 5s", "broker 1", "alive(broker 1) at 35s") == "");
  CHECK(broken("shutdown, for: 18s", "crash", "broker 1", "alive(broker 1) at 35s") == "");
  CHECK(broken("shutdown", "crash, for: 5s", "all brokers", "not alive(broker 1) at 35s") == "");
}

TEST_CASE("the new settings of a restart or start reach the next process in each overlap", "[fault]") {
  const std::string change = ", config: { acks: 0, enable.idempotence: false }";
  for (const auto& [first, second] :
       std::vector<std::pair<std::string, std::string>>{{"restart, down: 6s" + change, "crash, for: 1s"},
                                                        {"restart" + change, "crash, for: 4s"},
                                                        {"restart, down: 6s" + change, "start"},
                                                        {"shutdown, for: 1s", "restart" + change},
                                                        {"shutdown", "start" + change}}) {
    INFO(first << " | " << second);
    Simulation simulation{testing::load_text(scenario_with(first, second, "p"), 0).at(0)};
    while (simulation.world().now() < kStart + 20s) REQUIRE(simulation.step());
    const Host& host = simulation.world().hosts[simulation.world().producers.front().host];
    REQUIRE(host.producer() != nullptr);
    CHECK(host.producer()->config().acks == Acks::none);
  }
}

}  // namespace kafkasim::sim::overlapping_entries_test
