// A name followed by `(` is a metric. A bare name refers to the topic, client or entry of that name, and to a metric
// only if the file defines no such name. So a new metric never breaks a file that already uses its name.
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::name_conflicts_test {
namespace {

// These metrics are also keywords of targets (`leader of orders-0`), so no file can use them as names.
const std::vector<std::string> kTargets = {"controller", "leader", "replicas"};

// A scenario that uses each metric name for a topic, producer, group or timeline entry. `rotation` shifts the choice.
std::string file_of_names(std::size_t rotation) {
  std::string topics, producers, groups, entries, expect;
  std::size_t i = rotation;
  for (const std::string& name : all_names()) {
    if (std::ranges::contains(kTargets, name)) continue;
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
        expect += fmt::format("  - committed_lag({}, t-0) == 0\n  - owner({}, t-0) == {}/1\n", name, name, name);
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

TEST_CASE("a scenario may use the name of any metric for a topic, client or entry", "[measure][released]") {
  for (std::size_t rotation = 0; rotation < 4; ++rotation) {
    const auto scenario = testing::load_text(file_of_names(rotation)).at(0);  // fails on any diagnostic
    CHECK(scenario->topics.size() + scenario->producers.size() + scenario->consumers.size() +
              scenario->timeline.size() ==
          all_names().size() - kTargets.size() + 1);
  }
}

TEST_CASE("user-defined names do not conflict with metrics of the same name", "[measure][released]") {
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

TEST_CASE("a metric without arguments needs no parentheses unless the scenario defines its name", "[measure]") {
  const auto compiled = [](const std::string& line, const std::string& producer) {
    const auto scenario = testing::load_text("name: x\ntopics: { t: {} }\nproducers: { " + producer +
                                             ": { topic: t } }\nconsumers: { g: { topics: [t] } }\n")
                              .at(0);
    std::vector<Diagnostic> found;
    const Condition condition = compile_condition(line, {}, *scenario, found, false);
    std::string keys;
    if (condition.line())
      each_name(condition.line()->test, false, [&keys](const Term& term, bool) { keys += term.key + " "; });
    for (const Diagnostic& diagnostic : found)
      keys += (diagnostic.severity == Diagnostic::Severity::warning ? "warning: " : "error: ") +
              diagnostic.message.substr(0, 30);
    return keys;
  };
  const std::string no_metric = "error: the condition contains no metr";
  CHECK(compiled("offline == 0", "p") == "offline() ");
  CHECK(compiled("0 == offline", "p") == "offline() ");
  CHECK(compiled("sent - acked <= 5 always", "p") == "sent() acked() ");
  CHECK(compiled("max(under_replicated) == 2", "p") == "under_replicated() ");
  CHECK(compiled("not offline", "p") == "error: offline() is a count: compare ");
  // A name that the scenario defines takes precedence.
  CHECK(compiled("offline == 0", "offline") == no_metric);
  CHECK(compiled("offline() == 0", "offline") == "offline() ");
  CHECK(compiled("assignor(g) == offline", "p") == "assignor(g) ");
  // Without parentheses, the name of a metric that needs arguments is an ordinary word.
  CHECK(compiled("lag == 0", "p") == no_metric);
  CHECK(compiled("lag", "p") == "error: 'lag' alone is not a condition");
}

}  // namespace kafkasim::sim::name_conflicts_test
