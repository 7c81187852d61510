// The conversions of stored data, with small documents. test_old_names.py has whole directories.
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/files/stored_figures.hpp"
#include "sim/present/stored/older/scenario_text.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "sim/serve/wire/journal.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::released {
namespace {

using SetList = std::vector<std::string>;

const std::string kClients = "producers: { p: {} }\nconsumers: { g: { members: { 1: {} } }, s: { share: true } }\n";

// Such as "lost(p) 5; outage(p) 9800000000; ".
std::string figures_of_version_1(const std::string& members) {
  const testing::Scratch folder;
  folder.write(R"({"schema_version": 1, )" + members + "}", "result.json");
  std::string text;
  for (const FigureValue& value : stored_figures(StoredRun{folder.path()}.result()))
    text += fmt::format("{} {}; ", figure_call(value.figure, value.client), value.amount);
  return text;
}

}  // namespace

TEST_CASE("released: the metrics and plots of a stored scenario keep their meaning", "[released][stored]") {
  const struct {
    std::string stored, today;
  } rows[] = {
      {"expect: [lag(g) < 9, max(backlog(g)) > 1-lag(g,t-0)]",
       "expect: [committed_lag(g) < 9, max(lag(g)) > 1-committed_lag(g,t-0)]"},
      {"show: { lag: lag (g) }  # the lag (in records)", "show: { lag: committed_lag (g) }  # the lag (in records)"},
      {"show: [recovery(g), recovery_join(g), peak_lag(g)]", "show: [takeover(g), takeover_join(g), peak_lag(g)]"},
      {"show: [max_lag(g), max_lag(s), max_latency(p)]",
       "show: [peak_committed_lag(g), peak_share_lag(s), max_latency(p)]"},
      {"expect: [protocol(g) == range, \"protocol(g) in [consumer]\"]",
       "expect: [assignor(g) == range, \"group_type(g) in [consumer]\"]"},
      {"show: [protocol(g)]", "show: [assignor(g)]"},
      {"plots: [\"ü\", lag, 'backlog', lag(g)]\nlabels: { p: lag }",
       "plots: [\"ü\", committed_lag, 'lag', committed_lag(g)]\nlabels: { p: lag }"},
      {"variants:\r\n  lag:\r\n    plots: waiting\r\n", "variants:\r\n  lag:\r\n    plots: lag\r\n"},
      {"topics: { lag: {}, backlog: {} }", "topics: { lag: {}, backlog: {} }"},
      {"expect: [lag(g", "expect: [committed_lag(g"},
  };
  for (const auto& row : rows)
    CHECK(older::convert_scenario(kClients + row.stored, {}, false).text == kClients + row.today);
  CHECK(older::convert_scenario(kClients + "show: [max_latency(app), max_latency(p)]", {}, true).text ==
        kClients + "show: [max_request_latency(app), max_latency(p)]");
}

TEST_CASE("released: stored options keep their meaning", "[released][stored]") {
  const struct {
    std::string stored;
    SetList today;
  } rows[] = {
      {"expect=[lag(g) < 5]", {"expect=[committed_lag(g) < 5]"}},
      {"--vary timeline.a.when=backlog(g) > 1,lag(g) > 1", {"--vary timeline.a.when=lag(g) > 1,committed_lag(g) > 1"}},
      {"plots=[lag, waiting]", {"plots=[committed_lag, lag]"}},
      {"consumers.g.members=3", {"consumers.g.members=null", "consumers.g.members=3"}},
      {"consumers.g.retry_topics=[]", {"consumers.g.on.failure.retry_topics=[]"}},
      {"cluster.host.replication.delay=0s", {}},
      {"acks=1", {"acks=1"}},
  };
  for (const auto& row : rows) CHECK(older::convert_scenario(kClients, {row.stored}, false).sets == row.today);
}

TEST_CASE("released: each variant keeps its replication delay", "[released][stored]") {
  using Delays = std::map<std::string, std::string>;
  const std::string text =
      "cluster: { host: { replication.delay: 20ms } }\nvariants: { a: {}, b: { cluster.host.replication.delay: 0s } }";
  const older::ConvertedScenario converted = older::convert_scenario(text, {}, false);
  CHECK(!converted.text.contains("delay"));
  CHECK(converted.replication_delays == Delays{{"", "20ms"}, {"b", "0s"}});
  CHECK(older::convert_scenario(text, {"replication.delay=1ms"}, false).replication_delays == Delays{{"", "1ms"}});
}

TEST_CASE("released: the figures of version 1 get today's names", "[released][stored]") {
  CHECK(figures_of_version_1(R"("measurements": [
      {"name": "recovery", "role": "group", "client": "g", "value": 3},
      {"name": "recovery_part.join", "role": "group", "client": "g", "value": 2},
      {"name": "rebalances", "role": "group", "client": "g", "value": 1},
      {"name": "rebalances_with_start_up", "role": "group", "client": "g", "value": 4},
      {"name": "max_lag", "role": "share_group", "client": "s", "value": 7}])") ==
        "takeover(g) 3000000000; takeover_join(g) 2000000000; rebalances_after_start_up(g) 1; rebalances(g) 4; "
        "peak_share_lag(s) 7; ");
}

TEST_CASE("released: a result without measurements has the figures of its sections", "[released][stored]") {
  CHECK(figures_of_version_1(R"(
      "records": {"p/1": {"lost": 2}, "p/2": {"lost": 3}, "total": {"lost": 5}},
      "latency": {"produce": {"p/1": {"max_ms": 9}, "p/2": {"max_ms": 4}}},
      "lag": {"g": {"max": 900, "max_backlog": 600}},
      "after_start_up": {"g": {"max_lag": 500, "max_backlog": 3}})") ==
        "lost(p) 5; peak_lag(g) 3; peak_committed_lag(g) 500; max_latency(p) 9000000; ");
}

TEST_CASE("released: the series of version 1 get today's names", "[released][stored]") {
  const testing::Scratch folder;
  std::filesystem::create_directory(folder / "series");
  folder.write("time_s,g\n1,70\n", "series/lag.csv");
  CHECK(StoredRun{folder.path()}.table("series/committed_lag.csv").text(0, 1) == "70");
  CHECK(StoredRun{folder.path()}.table("series/lag.csv").rows.empty());
  folder.write("time_s,g\n1,5\n", "series/backlog.csv");
  CHECK(StoredRun{folder.path()}.table("series/lag.csv").text(0, 1) == "5");
  CHECK(read_file(folder / "series/lag.csv") == "time_s,g\n1,70\n");
}

TEST_CASE("released: a result of a later version is an error", "[released][stored]") {
  const testing::Scratch folder;
  folder.write(R"({"schema_version": 3})", "result.json");
  CHECK_THROWS_AS(StoredRun{folder.path()}, OutputError);
}

TEST_CASE("released: only an earlier journal has other rules than a run", "[released][stored]") {
  CHECK(wire::rules_of_journal(wire::kJournalVersion) == wire::JournalRules{});
  CHECK(wire::Journal{}.rules.simplified == Rules{}.simplified);
  for (int version = 1; version < wire::kJournalVersion; ++version)
    CHECK(wire::rules_of_journal(version) != wire::rules_of_journal(version + 1));
}

TEST_CASE("released: each finding becomes an occurrence of a problem", "[released][stored]") {
  const std::string outage = R"("harm": "outage", "of": "p/2", "partitions": ["t-0"], "from": 5, "to": 7, "amount": 2)";
  const std::string problem = R"({"kind": "outage", "client": "p", "total": 9, "parts": [{"from": 10, "to": 19},
                                                                                       {"from": 5, "to": 7}]})";
  const struct {
    std::string members;
    std::size_t part;
    const char* total;
  } rows[] = {
      {R"("findings": [{"message": {"id": "finding.write-outage"}, )" + outage + "}]", 0, "2"},
      {R"("findings": [{"type": "write_outage", )" + outage + R"(}], "problems": [)" + problem + "]", 1, "9"},
  };
  for (const auto& row : rows) {
    const testing::Scratch folder;
    folder.write(R"({"schema_version": 1, )" + row.members + "}", "result.json");
    const StoredRun run{folder.path()};
    const std::vector<JsonValue> problems = run.result()["problems"].elements();
    REQUIRE(problems.size() == 1);
    CHECK(problems[0]["client"].string() == "p");
    CHECK(problems[0]["total"].text() == row.total);
    const JsonValue occurrence = problems[0]["parts"].elements().at(row.part)["occurrences"].elements().at(0);
    CHECK(occurrence["type"].string() == "write_outage");
    CHECK(occurrence["client"].string() == "p/2");
    CHECK(occurrence["partitions"].strings() == std::vector<std::string>{"t-0"});
    CHECK(occurrence["to"].text() == "7");
  }
}

}  // namespace kafkasim::sim::released
