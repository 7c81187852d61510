// Help texts, hints and warnings.
#include <initializer_list>
#include <string>

#include "sim/cli/command_help.hpp"
#include "sim/common/util/json_value.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::help_and_hints_test {
namespace {

using testing::Scratch;

const std::string kTraffic = "name: x\nduration: 2s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s } }\n";

std::size_t occurrences(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

std::string diagnostics_of(const std::string& yaml) { return testing::run_cli({"check", Scratch{}.write(yaml)}).err; }

}  // namespace

TEST_CASE("the help of each command has its examples and options", "[cli]") {
  for (const CommandHelp& help : command_help()) {
    const testing::CliResult ran = testing::run_cli({std::string{help.text->name}, "--help"});
    CHECK(ran.code == exit_code::holds);
    REQUIRE_FALSE(help.text->examples.empty());
    CHECK(occurrences(ran.out, std::string{help.text->examples.back().command}) > 0);
    for (const OptionHelp& option : help.options) CHECK(occurrences(ran.out, option.names) > 0);
  }
}

TEST_CASE("the help names each command and the playground", "[cli]") {
  const std::string text = all_commands_text(80);
  CHECK(occurrences(text, "playground") == 1);
  for (const CommandText& command : command_texts())
    CHECK(occurrences(text, "\n  " + std::string{command.name} + "  ") == 1);
  CHECK(occurrences(testing::run_cli({"help"}).out, "\n  shrink  ") == 1);
}

TEST_CASE("the first help screen has ten commands, and fits a small terminal", "[cli]") {
  const std::string text = first_help_text(80);
  std::size_t commands = occurrences(text, "\n  playground  ");
  for (const CommandText& command : command_texts())
    commands += occurrences(text, "\n  " + std::string{command.name} + "  ");
  CHECK(commands == 10);
  CHECK(occurrences(text, "\n  review  ") == 1);
  CHECK(occurrences(text, "\n") < 24);
  CHECK(testing::run_cli({}).err == testing::run_cli({"--help"}).out);
}

TEST_CASE("a count of seeds and their range give the same output", "[cli]") {
  const Scratch scratch;
  const std::string file = scratch.write(kTraffic);
  CHECK(testing::run_cli({"run", file, "--seeds", "3"}).out == testing::run_cli({"run", file, "--seeds", "1..3"}).out);
  const std::string lossy = scratch.write(
      kTraffic + "timeline: [{ at: 0.5s, freeze: followers of t-0, for: 1s }, { at: 1s, crash: broker 1 }]\n");
  CHECK(testing::run_cli({"why", lossy, "--set", "producers.p.config.acks=1", "--seeds", "2..3"}).out ==
        testing::run_cli({"why", lossy, "--set", "producers.p.config.acks=1", "--seeds", "2"}).out);
}

TEST_CASE("run --variant runs the named variants, also from a result directory", "[cli]") {
  const Scratch scratch;
  const std::string file = scratch.write(kTraffic + "variants: { one: {}, two: { seed: 2 }, three: { seed: 3 } }\n");
  const std::string out = testing::run_cli({"run", file, "--variant", "two", "--json", "--out", scratch.path("o")}).out;
  CHECK(occurrences(out, "\"variant\": \"") == 1);
  CHECK(occurrences(out, "\"variant\": \"two\"") == 1);
  CHECK(testing::run_cli({"run", scratch.path("o"), "--json"}).out == out);
  CHECK(testing::run_cli({"run", file, "--variant", "four"}).code == exit_code::usage);
}

TEST_CASE("an override must be valid only in the variants that run", "[cli]") {
  const Scratch scratch;
  const std::string file =
      scratch.write(kTraffic + "variants: { strict: { producers.p.config.enable.idempotence: true }, plain: {} }\n");
  const std::string set = "producers.p.config.acks=1", saved = scratch.path("saved");
  for (const std::string command : {"run", "why"}) {
    INFO(command);
    CHECK(testing::run_cli({command, file, "--set", set}).code == exit_code::usage);
    CHECK(testing::run_cli({command, file, "--set", set, "--variant", "strict"}).code == exit_code::usage);
    CHECK(testing::run_cli({command, file, "--set", set, "--variant", "plain"}).code == exit_code::holds);
  }
  const std::string out =
      testing::run_cli({"run", file, "--set", set, "--variant", "plain", "--json", "--out", saved}).out;
  CHECK(occurrences(out, "\"variant\": \"plain\"") == 1);
  CHECK(testing::run_cli({"run", saved, "--json"}).out == out);
}

TEST_CASE("shown values have types and units, and stand beside the fixed rows", "[cli]") {
  const Scratch scratch;
  const std::string file = scratch.write(kTraffic + "show: { done: acked(p), speed: throughput(p), wait: gap(p) }\n");
  const std::string summary = testing::run_cli({"run", file}).out;
  CHECK(occurrences(summary, " 200\n") == 2);
  CHECK(occurrences(summary, " records/s\n") == 1);
  const std::string json = testing::run_cli({"run", file, "--json"}).out;
  CHECK(occurrences(json, "\"done\": {\"value\": 200, \"unit\": null") == 1);
  const JsonValue shown = JsonValue::parse(json)["shown_values"];
  CHECK(shown["speed"]["unit"].string() == "records/s");
  CHECK(shown["wait"]["unit"].string() == "s");
}

TEST_CASE("check reports independent errors together, and no consequences of them", "[cli]") {
  struct Row {
    std::string yaml;
    std::size_t errors;
  };
  for (const Row& row : {
           Row{kTraffic + "timeline: [{ at: 1s, kill: broker 1 }]\nexpect: [lots(p) == 0, lost(q) == 0, gap(p) < 5]\n",
               4},
           Row{kTraffic + "timeline: [{ id: k, at: 1s, kill: broker 1 }]\nexpect: [lost(p) == 0 after k]\n", 1},
           Row{kTraffic + "consumer: { g: { topics: [t] } }\nexpect: [lag(g) == 0, lag(h) == 0]\n", 2},
           Row{kTraffic + "consumers: { g: { topics: [u] } }\nshow: [lagg(g)]\nexpect: [lag(g) < 5s]\n", 3},
           Row{"name: x\ntopics: { t: { partitions: many } }\nexpect: [leader(t-5) == 1]\nshow: [lots()]\n", 2},
       }) {
    INFO(row.yaml << diagnostics_of(row.yaml));
    CHECK(occurrences(diagnostics_of(row.yaml), ": error: ") == row.errors);
  }
}

TEST_CASE("check names the fix for common misunderstandings", "[cli]") {
  const std::string racks =
      "cluster: { racks: [a, b, c], config: { replica.selector.class: "
      "org.apache.kafka.common.replica.RackAwareReplicaSelector } }\n";
  struct Row {
    std::string yaml, fix;
  };
  for (const Row& row : {
           Row{"expect: [p99(latency(p)) < 1s]\n", "latency(p, p99)"},
           Row{"expect: [avg(latency(p)) < 1s]\n", "latency(p, mean)"},
           Row{"expect: [lost(p) == 0 from 5 to 10]\n", "5s"},
           Row{"timeline: [{ at: 1s, partition: [[leader of t-0], [followers of t-0]] }]\n", "'controller'"},
           Row{"timeline: [{ at: 1s, partition: [[leader of t-0], [others]] }]\n", ""},
           Row{"timeline: [{ at: 1s, partition: [[p], [all brokers]] }]\n", ""},
           Row{racks + "consumers: { g: { topics: [t], rack: b } }\n", "client.rack: b"},
           Row{racks + "consumers: { g: { topics: [t], rack: b, config: { client.rack: b } } }\n", ""},
       }) {
    const std::string diagnostics = diagnostics_of(kTraffic + row.yaml);
    INFO(row.yaml << diagnostics);
    CHECK((row.fix.empty() ? diagnostics.empty() : occurrences(diagnostics, row.fix) > 0));
  }
}

TEST_CASE("drill shows a default that decides the answer", "[cli][soak]") {
  CHECK(occurrences(testing::run_cli({"drill", "power-loss-of-one-broker"}).out, "acks=all") > 0);
}

}  // namespace kafkasim::sim::help_and_hints_test
