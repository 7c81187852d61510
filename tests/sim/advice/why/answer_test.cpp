// The commands `why` and `state`: their facts (questions.txt), their wording (wording.txt) and their errors.
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "sim/advice/why/answer.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/figures/figure.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/json_patterns.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim::answer_test {

const char* const kLesson = "scenarios/durability/acks-and-a-leader-crash.yaml";

// The second word of `command` names a file in scenarios/ beside this test, a path from the root, or "-" for
// `scenario`.
testing::CliResult ask(const std::string& command, const std::string& scenario = "") {
  std::vector<std::string> words;
  std::istringstream text{command};
  for (std::string word; text >> word;) words.push_back(word);
  std::string& file = words.at(1);
  if (file != "-") {
    file = test::source_path(file.ends_with(".yaml") ? file : "tests/sim/advice/why/scenarios/" + file + ".yaml");
    return testing::run_cli(words);
  }
  file = (std::filesystem::temp_directory_path() / ("kafkasim-why-" + std::to_string(getpid()) + ".yaml")).string();
  std::ofstream{file} << scenario;
  testing::CliResult answer = testing::run_cli(words);
  std::filesystem::remove(file);
  return answer;
}

TEST_CASE("an answer has the right cause, facts and fixes", "[why][table]") {
  const std::vector<test::Case> rows = test::read_cases(test::source_path("tests/sim/advice/why/questions.txt"));
  REQUIRE(rows.size() > 20);
  for (const test::Case& row : rows) {
    if (!testing::runs_row(row.title + row.input, 12)) continue;
    const testing::CliResult answer = ask(row.title + " --json", row.input);
    INFO(row.title << "\n" << row.input);
    INFO(answer.err);
    REQUIRE((answer.err.empty() || row.input.contains("# with a warning")));
    CHECK(test::unmet_patterns(answer.out, row.expected) == "");
  }
}

// KAFKASIM_REWRITE=1 stores the current wording.
TEST_CASE("the wording of answers matches the snapshot", "[why][soak]") {
  const std::string path = test::source_path("tests/sim/advice/why/wording.txt");
  std::vector<test::Case> rows = test::read_cases(path);
  REQUIRE_FALSE(rows.empty());
  for (test::Case& row : rows) {
    const testing::CliResult answer = ask(row.title, row.input);
    if (test::rewrites_cases()) row.expected = answer.err + answer.out;
    INFO(row.title);
    CHECK(answer.err + answer.out == row.expected);
  }
  if (test::rewrites_cases()) test::write_cases(path, rows);
}

TEST_CASE("an answer does not depend on the number of threads", "[why]") {
  const std::string command = "why queue --seeds 2 --jobs ";
  CHECK(ask(command + "1").out == ask(command + "2").out);
}

TEST_CASE("a second cause goes if its fault has no effect, and the first one stays", "[why]") {
  const auto crash_of = [](const char* host) {
    return ProblemCause{Cause::unknown, {"impairment.crashed", {{"host", host}, {"at", kStart}, {"time", Duration{}}}}};
  };
  Result result;
  result.timeline.resize(2);
  result.timeline[0].hosts = {"broker 1"};
  result.timeline[1].hosts = {"broker 2"};
  struct Row {
    const char* second;
    EntrySet without_effect;
    std::size_t causes;
  };
  const Row rows[] = {{"broker 2", {1}, 1}, {"broker 2", {0, 1}, 1}, {"broker 2", {0}, 2},
                      {"broker 2", {}, 2},  {"broker 1", {0, 1}, 2}, {"broker 3", {0, 1}, 2}};
  for (const Row& row : rows) {
    Answer answer;
    answer.problem = Problem{};
    answer.problem->is_sum = false;
    answer.problem->parts.emplace_back().causes = {crash_of("broker 1"), crash_of(row.second)};
    answer.finding.entries = {0, 1};
    answer.blame.without_effect = row.without_effect;
    answer.remove_refuted_second_cause(result);
    REQUIRE(answer.problem->parts[0].causes.size() == row.causes);
    CHECK(answer.problem->parts[0].causes[0].subject() == std::vector<std::string>{"broker 1"});
  }
}

TEST_CASE("the summary states the rate of awaited sends", "[why]") {
  const std::string scenario = "name: x\nduration: 2s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 10/s } }\n";
  const auto has_rate = Catch::Contains(std::string{row_of(Figure::awaited_rate).label});
  CHECK_THAT(ask("run - --set producers.p.rate=await(1)", scenario).out, has_rate);
  CHECK_THAT(ask("run -", scenario).out, !has_rate);
}

TEST_CASE("the name of a topic does not change an answer", "[why]") {
  const auto changes_for = [](const std::string& topic) {
    const std::string scenario = "name: x\nduration: 25s\ntopics: { " + topic +
                                 ": { config: { retention.ms: 2000, segment.ms: 1000 } } }\n"
                                 "cluster: { config: { log.retention.check.interval.ms: 1000, "
                                 "log.initial.task.delay.ms: 1000 } }\n"
                                 "producers: { p: { topic: " +
                                 topic + ", rate: 5/s } }\nconsumers: { g: { topics: [" + topic +
                                 "], start: 10s, config: { auto.offset.reset: earliest } } }\n";
    const nlohmann::json answer = nlohmann::json::parse(ask("why - skipped --json --seeds 0", scenario).out);
    std::string changes;
    for (const nlohmann::json& change : answer["changes"]) changes += change["set"].dump() + change["outcome"].dump();
    for (std::size_t at = changes.find(topic); at != std::string::npos; at = changes.find(topic))
      changes.replace(at, topic.size(), "T");
    return changes;
  };
  const std::string plain = changes_for("orders");
  CHECK_THAT(plain, Catch::Contains("topics.T.config.retention.ms=20000"));
  CHECK(changes_for("app.config.events") == plain);
}

TEST_CASE("an answer without a problem still names the failed expectations", "[why]") {
  const std::string healthy = "name: x\nduration: 5s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 10/s } }\n";
  const std::string failing = healthy + "expect: [lost(p) == 0, acked(p) > 1000]\n";
  const Message failed{"why.failed-checks", {{"checks", "2"}, {"first", "2"}}};
  CHECK(ask("why - lost", healthy).out == say("why.no-such-harm", {{"subject", "lost"}}) + "\n");
  CHECK(ask("why - lost", failing).out == say("why.no-such-harm", {{"subject", "lost"}, {"others", failed}}) + "\n");
  CHECK(ask("why - 1", failing).out == say("why.check-passes", {{"others", failed}}) + "\n");
  CHECK(test::unmet_patterns(ask("why - --json --seeds 0", failing).out, "why.check-failed") == "");
}

TEST_CASE("an answer says that it has tested nothing if no metric measures the problem", "[why]") {
  const std::string frozen_quorum =
      "name: x\nduration: 25s\ncluster: { controllers: 3, combined: true }\ntopics: { t: {} }\n"
      "timeline: [{ at: 2s, crash: broker 1 }, { at: 12s, freeze: controller, for: 6s }]\n";
  CHECK(ask("why - controller", frozen_quorum).out.contains(say("why.unmeasured")));
}

TEST_CASE("why explains an expectation that only the second variant has", "[why]") {
  const std::string scenario = R"(
name: two variants
duration: 1s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
variants: { first: {}, second: { producers.p.rate: 20/s } }
expect: [second: acked(p) == 0]
)";
  CHECK(test::unmet_patterns(ask("why - 1 --json --seeds 0", scenario).out, "why.check-failed") == "");
}

TEST_CASE("a question that cannot be answered is a usage error", "[why][soak]") {
  struct Row {
    std::string command, arguments, message;
  };
  const Row rows[] = {
      {"why", "lots", "did you mean 'lost'?"},
      {"why", "lost:2", say("why.not-numbered")},
      {"why", "outage:0", say("why.bad-number", {{"subject", "outage"}})},
      {"why", "outage:9 --of checkout",
       say("why.no-such-wait", {{"harm", "outage"}, {"number", 9}, {"of", "checkout"}})},
      {"why", "expectation", say("why.no-number")},
      {"why", "expectation:99", "the scenario has only"},
      {"why", "--variant acks-2", "'acks-2'"},
      {"why", "nobody#17", say("why.no-such-record", {{"record", "nobody#17"}})},
      {"why", "orders-0@x", say("why.bad-record", {{"text", "orders-0@x"}})},
      {"state", "--at 14", "has no unit"},
      {"state", "--at 14h", "the run ends before"},
  };
  for (const Row& row : rows) {
    const testing::CliResult answer = ask(row.command + " " + kLesson + " " + row.arguments);
    INFO(row.arguments);
    CHECK(answer.code == 2);
    CHECK(answer.out == "");
    CHECK_THAT(answer.err, Catch::Contains(row.message));
  }
}

}  // namespace kafkasim::sim::answer_test
