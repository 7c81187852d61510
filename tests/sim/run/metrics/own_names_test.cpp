// A name followed by `(` is a measure; alone it is what the file calls so, and only then a measure. So a new measure
// never breaks a file that calls something of its own by that name.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::own_names_test {
namespace {

// Measures that are words of the targets as well (`leader of orders-0`): no file could ever call anything so.
const std::vector<std::string> kTargets = {"controller", "leader", "replicas"};

// A file in which every measured name is something of its own; `turn` decides what.
std::string file_of_names(std::size_t turn) {
  std::string topics, producers, groups, entries, expect;
  std::size_t i = turn;
  for (const std::string& name : all_names()) {
    if (std::find(kTargets.begin(), kTargets.end(), name) != kTargets.end()) continue;
    switch (i++ % 4) {
      case 0:
        topics += "  " + name + ": {}\n";
        expect += "  - acked(" + name + ") == 0\n  - isr(" + name + "-0) == [1, 2, 3]\n";
        break;
      case 1:
        producers += "  " + name + ": { topic: t }\n";
        expect += "  - sent(" + name + ") == 0\n  - alive(" + name + ")\n";
        break;
      case 2:
        groups += "  " + name + ": { topics: [t] }\n";
        expect += "  - lag(" + name + ", t-0) == 0\n  - owner(" + name + ", t-0) == " + name + "/1\n";
        break;
      default:
        entries += "  - { id: " + name + ", at: 1s, crash: broker 1, for: 1s }\n";
        expect += "  - offline(t-0) never\n  - elapsed(" + name +
                  ", not alive(broker 1)) < 1s\n  - lost() == 0 after " + name + ".end\n";
    }
  }
  return "name: names\nduration: 5s\ntopics:\n  t: {}\n" + topics + "producers:\n" + producers + "consumers:\n" +
         groups + "timeline:\n" + entries + "expect:\n" + expect;
}

}  // namespace

TEST_CASE("a file may call its own things by the name of any measure", "[measure][released]") {
  for (std::size_t turn = 0; turn < 4; ++turn) {
    const auto scenario = testing::load_text(file_of_names(turn)).at(0);  // fails on any diagnostic
    CHECK(scenario->topics.size() + scenario->producers.size() + scenario->consumers.size() +
              scenario->timeline.size() ==
          all_names().size() - kTargets.size() + 1);
  }
}

TEST_CASE("own names and measures of the same name do not meet", "[measure][released]") {
  const auto scenario = testing::load_text(R"(
name: names
duration: 12s
topics: { values: { partitions: 1 }, in_log: { partitions: 1 } }
producers: { lost: { topic: values, rate: 10/s, count: 10 }, acked: { topic: in_log, rate: 10/s, count: 3 } }
consumers: { lag: { topics: [values], config: { auto.offset.reset: earliest } } }
timeline:
  - { id: moved, at: 2s, crash: lost }
  - { id: members, at: 10s, leave: lag/1 }
expect:
  - acked(lost) == 10
  - acked(acked) == 3
  - lost(lost) == 0
  - in_log(in_log) == 3
  - in_log(values) == 10
  - count(values(values-0)) == 10
  - delivered(lag) == 10
  - members(lag) == 1 at members
  - not alive(lost) after moved
)")
                            .at(0);
  CHECK(testing::run_and_judge(scenario) == "");
}

TEST_CASE("a measure without arguments needs no parentheses, unless the file calls something so", "[measure]") {
  const auto compiled = [](const std::string& line, const std::string& producer) {
    const auto scenario = testing::load_text("name: x\ntopics: { t: {} }\nproducers: { " + producer +
                                             ": { topic: t } }\nconsumers: { g: { topics: [t] } }\n")
                              .at(0);
    std::vector<Diagnostic> found;
    const Condition condition = compile_condition(line, {}, *scenario, found, false);
    std::string keys;
    if (condition.line())
      each_name(condition.line()->test, false, [&keys](const Term& term, bool) { keys += term.key + " "; });
    for (const Diagnostic& one : found)
      keys += (one.severity == Diagnostic::Severity::warning ? "warning: " : "error: ") + one.message.substr(0, 30);
    return keys;
  };
  const std::string nothing = "warning: the condition contains no metr";
  CHECK(compiled("offline == 0", "p") == "offline() ");
  CHECK(compiled("0 == offline", "p") == "offline() ");
  CHECK(compiled("sent - acked <= 5 always", "p") == "sent() acked() ");
  CHECK(compiled("max(under_replicated) == 2", "p") == "under_replicated() ");
  CHECK(compiled("not offline", "p") == "error: offline() is a count: compare ");
  // What the file calls so stays that.
  CHECK(compiled("offline == 0", "offline") == nothing);
  CHECK(compiled("offline() == 0", "offline") == "offline() ");
  CHECK(compiled("protocol(g) == offline", "p") == "protocol(g) ");
  // Those that want arguments are words without them.
  CHECK(compiled("lag == 0", "p") == nothing);
  CHECK(compiled("lag", "p") == "error: 'lag' alone is not a condition");
}

}  // namespace kafkasim::sim::own_names_test
