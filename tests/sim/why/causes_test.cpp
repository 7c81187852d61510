// Causes against causes.txt: scenarios that go wrong, whom they hurt, and why.
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/why/answer.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/examined.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/typed.hpp"

namespace kafkasim::sim {
namespace {

struct CauseCase {
  std::string subject, of, cause, scenario;
};

// "=== SUBJECT OF CAUSE", then the scenario.
std::vector<CauseCase> cause_cases() {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/sim/why/causes.txt"};
  std::vector<CauseCase> cases;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("=== ")) {
      std::istringstream words{line.substr(4)};
      CauseCase& one = cases.emplace_back();
      words >> one.subject >> one.of >> one.cause;
    } else if (!cases.empty()) {
      cases.back().scenario += line + "\n";
    }
  }
  return cases;
}

}  // namespace

TEST_CASE("what went wrong has the right cause, in words that a person can repeat", "[why]") {
  const std::vector<CauseCase> cases = cause_cases();
  REQUIRE(cases.size() > 30);
  for (const CauseCase& one : cases) {
    INFO(one.scenario);
    const ExaminedRun examined{testing::load_text(one.scenario).at(0)};
    const Examined& run = *examined;
    const AskedFor asked = read_subject(one.subject).asked;
    REQUIRE(asked.harm);
    const Complaint complaint{*asked.harm, one.of, 0, std::nullopt};
    // The order of keys has no row in a result: it is asked about as an expectation.
    CHECK((complaint.harm == Harm::reordered || amount(run.result(), complaint.harm, complaint.of) > 0));
    const Cause cause = find_cause(run, complaint);
    CHECK(cause.id == one.cause);
    for (const std::string& sentence : sentences(cause)) CHECK(sentence.find_first_of("{}") == std::string::npos);
  }
}

TEST_CASE("without a subject the worst is asked about: first what was expected in vain", "[why]") {
  struct Row {
    const char* scenario;
    const char* harm;  // "" = nothing went wrong
    const char* cause;
  };
  const std::string sms =
      "duration: 100s\ntopics: { texts: {} }\nproducers: { bank: { topic: texts, rate: 100/s, start: 5s } }\n"
      "consumers: { sms: { topics: [texts], process: 2ms, config: { auto.offset.reset: earliest } } }\n"
      "timeline: [{ at: 32.5s, crash: sms/1, for: 5s }]\n";
  const std::string late =
      "duration: 20s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s, stop: 5s } }\n"
      "consumers: { g: { topics: [t], start: 10s } }\n";
  const std::string slow =
      "duration: 30s\nsettle: 0s\ntopics: { t: { partitions: 6 } }\n"
      "producers: { p: { topic: t, rate: 500/s, start: 5s } }\n"
      "consumers: { g: { topics: [t], process: 5ms, config: { auto.offset.reset: earliest } } }\n";
  const std::string import =
      "duration: 60s\ncluster: { config: { log.retention.check.interval.ms: 10000 } }\n"
      "topics: { t: { config: { retention.ms: 3600000, segment.ms: 5000 } } }\n"
      "producers: { p: { topic: t, rate: 200/s, timestamps: -2h } }\n"
      "consumers: { g: { topics: [t], start: 35s, config: { auto.offset.reset: earliest } } }\n";
  const Row rows[] = {
      {sms.c_str(), "duplicated", "killed-before-the-next-commit"},  // read again is no disorder
      {import.c_str(), "passed over", "wrong-clock"},                // what lay there has not waited for it
      {late.c_str(), "passed over", "no-offset-and-latest"},
      // What is under way when the run ends was not lost.
      {"duration: 5s\nsettle: 0s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 1000/s } }\n", "", ""},
      {"duration: 20s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 10/s, config: { linger.ms: 200 } } }\n"
       "expect: [\"acked(p) > 1\", \"latency(p, p50) < 50ms\"]\n",
       "latency", "linger-for-a-full-batch"},
  };
  for (const Row& row : rows) {
    INFO(row.scenario);
    const ExaminedRun run{testing::load_text(std::string{"name: x\n"} + row.scenario).at(0)};
    const std::optional<Complaint> found = worst(run->result(), "");
    CHECK((found ? name(found->harm) : "") == std::string_view{row.harm});
    if (found) CHECK(find_cause(*run, *found).id == row.cause);
  }
  const ExaminedRun run{testing::load_text("name: x\n" + slow + "expect: [position_lag(g) < 100]\n").at(0)};
  const std::optional<Complaint> found = worst(run->result(), "");
  REQUIRE(found);
  CHECK(found->expectation == 0);
  const Cause cause = find_cause(*run, *found);
  CHECK(cause.id == "reader-too-slow");
  const int due = std::stoi(cause.words.at("due"));  // from where the traffic began
  CHECK((due > 490 && due < 510));
}

TEST_CASE("the order of keys is counted by whoever expects it", "[why]") {
  const char* const scenario = R"(
name: x
duration: 120s
topics: { devices: { partitions: 2 } }
producers: { hub: { topic: devices, rate: 200/s, key: sequence(50), config: { metadata.max.age.ms: 5000 } } }
consumers: { alerts: { topics: [devices], process: 6ms, config: { auto.offset.reset: earliest, metadata.max.age.ms: 5000 } } }
timeline: [{ at: 60s, add_partitions: devices, to: 6 }]
expect: ["out_of_order(alerts, key) == 0"]
)";
  const ExaminedRun run{testing::load_text(scenario).at(0)};
  const std::optional<Complaint> found = worst(run->result(), "");
  REQUIRE(found);
  CHECK(found->harm == Harm::reordered);
  const Cause cause = find_cause(*run, *found);
  CHECK(cause.id == "key-moved-by-new-partitions");
  const std::int64_t much = amount_of(run->result(), *found, cause);
  CHECK(much > 0);
  CHECK(std::to_string(much) == run->result().expectations.at(0).value);
}

TEST_CASE("who expects more harm than there was is told what there was, and no cure", "[why]") {
  struct Row {
    const char* expected;
    bool too_little;
  };
  const Row rows[] = {{"gap(p) > 20s", true},           {"gap(p) < 2s", false},
                      {"acked(p) > 5000", false},       {"lost(p) >= 5", true},
                      {"lost(p) == 5", true},           {"rebalances(g) between 4 and 9", true},
                      {"unavailable(t-0) < 1s", false}, {"lag(g) > 100000", true},
                      {"max(lag(g)) > 100000", true},   {"delivered(g) == 5000", false}};
  std::string scenario =
      "name: x\nduration: 20s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s } }\n"
      "consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }\n"
      "timeline: [{ at: 8s, crash: leader of t-0, for: 5s }]\nexpect:\n";
  for (const Row& row : rows) scenario += std::string{"  - "} + row.expected + "\n";
  const ExaminedRun run{testing::load_text(scenario).at(0)};
  const std::vector<ExpectationResult>& expected = run->result().expectations;
  REQUIRE(expected.size() == std::size(rows));
  for (std::size_t i = 0; i < expected.size(); ++i) {
    INFO(rows[i].expected);
    CHECK_FALSE(expected[i].holds);
    const std::optional<Complaint> found = about(expected[i], i, run->result());
    REQUIRE(found);
    CHECK(found->too_little == rows[i].too_little);
    if (found->too_little)
      CHECK(headline(run->result(), *found, amount(run->result(), *found)).starts_with("'" + expected[i].text + "'"));
  }
  const std::optional<Complaint> gravest = worst(run->result(), "");
  REQUIRE(gravest);
  CHECK_FALSE(gravest->too_little);
}

TEST_CASE("the headline tells the figure that was expected", "[why]") {
  const ExaminedRun run{testing::load_text(R"(
name: x
duration: 100s
topics: { orders: { partitions: 4 } }
producers: { p: { topic: orders, rate: 200/s } }
consumers: { g: { topics: [orders], members: 3, process: 2ms } }
timeline: [{ at: 20s, crash: g/1, for: 5s }]
expect: ["rebalances(g) < 1", "gap(p) < 1ms", "gap(g) < 1s"]
)")
                            .at(0)};
  const std::vector<ExpectationResult>& expected = run->result().expectations;
  for (std::size_t i = 0; i < expected.size(); ++i) {
    INFO(expected[i].text << " " << expected[i].value);
    const std::optional<Complaint> found = about(expected[i], i, run->result());
    REQUIRE(found);
    const std::string said = headline(run->result(), *found, amount(run->result(), *found));
    CHECK(said.starts_with("'") == (i != 1));
  }
}

TEST_CASE("one outage of several is cured when that one is over", "[why]") {
  const std::filesystem::path path =
      std::filesystem::temp_directory_path() / ("kafkasim-why-" + std::to_string(getpid()) + ".yaml");
  std::ofstream{path} << R"(
name: x
duration: 80s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 50/s } }
timeline:
  - { at: 10s, freeze: broker 2, for: 20s }
  - { at: 50s, crash: broker 1, for: 20s }
)";
  const std::string file = path.string();
  const auto outcome = [&](const char* subject, const char* set) {
    const testing::Typed said = testing::type({"why", file, subject, "--seeds", "0", "--jobs", "2"});
    INFO(said.out << said.err);
    const std::size_t at = said.out.find(set);
    REQUIRE(at != std::string::npos);
    return said.out.substr(said.out.find('\n', at) + 1, 11);
  };
  // The first waits for a follower, the second for a dead leader: acks=1 ends one of them only, at the price of order.
  CHECK(outcome("outage:1", "config.acks=1") == "      bring");
  CHECK(outcome("outage:2", "config.acks=1") == "      does ");
  CHECK(testing::type({"why", file, "outage:9"}).err.find("there is no outage:9 of p") != std::string::npos);
  std::filesystem::remove(path);
}

TEST_CASE("a cause that no run confirms is no fact", "[why]") {
  Answer answer;
  answer.cause = {"initial-rebalance-delay"};
  answer.said = sentences(answer.cause);
  CHECK(answer_text(answer, 200).find("Perhaps, for nothing that was tried confirms it: The first member") !=
        std::string::npos);
  answer.needed = {"'crash: broker 1'"};
  CHECK(answer_text(answer, 200).find("  The first member") != std::string::npos);
  CHECK(answer_text(answer, 200).find("It does not happen without 'crash: broker 1'.") != std::string::npos);
}

TEST_CASE("a cure is what helps with every seed; what people believe in is told, too", "[why]") {
  const std::string file = KAFKASIM_SOURCE_DIR "/scenarios/durability/acks-and-a-leader-crash.yaml";
  const testing::Typed said = testing::type({"why", file, "lost", "--variant", "acks-1", "--jobs", "2"});
  CHECK(said.code == 0);
  CHECK(said.err == "");
  CHECK(said.out.find("acks=all\n      saves") != std::string::npos);
  CHECK(said.out.find("min.insync.replicas=2\n      is so already") != std::string::npos);
  CHECK(said.out.find("flush.messages=1\n      does not: ") != std::string::npos);
  CHECK(said.out.find("One of them: checkout#") != std::string::npos);
  CHECK(testing::type({"why", file, "lost", "--variant", "acks-1", "--jobs", "1"}).out == said.out);
  // Without a variant it is the one that lost most, and who was spared is told.
  CHECK(testing::type({"why", file}).out.find("Spared with the same seed: acks-all") != std::string::npos);
  CHECK(testing::type({"why", file, "lost", "--variant", "acks-all"}).out == "Nothing of the kind happened.\n");
}

TEST_CASE("what cannot be asked is refused with what can", "[why]") {
  const std::string file = KAFKASIM_SOURCE_DIR "/scenarios/durability/acks-and-a-leader-crash.yaml";
  struct Row {
    std::vector<std::string> words;
    const char* says;
  };
  const Row rows[] = {
      {{"why", file, "lots"}, "did you mean 'lost'?"},
      {{"why", file, "lost:2"}, "only outages and pauses are numbered"},
      {{"why", file, "expectation:99"}, "the expectations are 1 to "},
      {{"why", file, "--variant", "acks-2"}, "there is no variant 'acks-2'"},
      {{"why", file, "nobody#17"}, "there is no such record"},
      {{"why", file, "orders-0@x"}, "one is written as orders-0@42"},
      {{"state", file, "--at", "14"}, "has no unit"},
      {{"state", file, "--at", "14h"}, "the run is over before"},
  };
  for (const Row& row : rows) {
    const testing::Typed said = testing::type(row.words);
    INFO(row.words.back() << ": " << said.err);
    CHECK(said.code == 2);
    CHECK(said.out == "");
    CHECK(said.err.find(row.says) != std::string::npos);
  }
}

TEST_CASE("a state shows who is wrong about whom", "[why]") {
  const std::string file = KAFKASIM_SOURCE_DIR "/scenarios/durability/acks-and-a-leader-crash.yaml";
  const testing::Typed said = testing::type({"state", file, "--at", "19.2s", "--variant", "acks-1"});
  CHECK(said.code == 0);
  CHECK(said.out.find("broker 1 is down") != std::string::npos);
  CHECK(said.out.find("orders-0: broker 2 leads in epoch 1; in sync: 2 and 3") != std::string::npos);
  CHECK(said.out.find("sends to broker 1   <- not so") != std::string::npos);
}

}  // namespace kafkasim::sim
