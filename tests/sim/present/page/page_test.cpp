// The data of the HTML report for small runs (curves, machine states, client metadata, lost records), and the HTML
// file.
#include <algorithm>

#include <nlohmann/json.hpp>

#include "sim/api/run.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

using PageJson = nlohmann::json;

PageJson page_of(const std::string& yaml) {
  std::string data;
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.page = &data;
  REQUIRE(run_scenario(testing::load_text(yaml).front(), watch));
  return PageJson::parse(data);
}

// The value of a curve at a time, interpolated as the report does it.
double value_at(const std::vector<page::Curve::Point>& points, std::int64_t at) {
  for (std::size_t i = 1; i < points.size(); ++i)
    if (at <= points[i].at) {
      const double share =
          static_cast<double>(at - points[i - 1].at) / static_cast<double>(points[i].at - points[i - 1].at);
      return static_cast<double>(points[i - 1].value) +
             share * static_cast<double>(points[i].value - points[i - 1].value);
    }
  return static_cast<double>(points.back().value);
}

// The states of a machine in order: "running, crashed, starting, running".
std::string states(const PageJson& data, const std::string& machine) {
  std::vector<std::string> names;
  for (const PageJson& step : data["machines"][machine]) names.push_back(step[1].get<std::string>());
  return joined(names, ", ");
}

const char* const kLeaderDies = R"(name: leader dies
duration: 30s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 100/s, config: { acks: 1 } } }
consumers: { g: { topics: [t], members: 1 } }
timeline:
  - { at: 8s, freeze: [broker 2, broker 3], for: 3s }
  - { at: 10s, crash: broker 1, for: 6s }
)";

}  // namespace

TEST_CASE("the report shows a broker that halts on a full disk as halted", "[page]") {
  const PageJson data = page_of(R"(name: halt
duration: 10s
cluster: { brokers: 1, disk: { capacity: 5MB } }
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s, value.size: 100KB, config: { delivery.timeout.ms: 31000 } } }
)");
  CHECK_THAT(states(data, "broker 1"), Catch::Contains("halted") && !Catch::Contains("crashed"));
}

TEST_CASE("a curve stays close to every step with few points", "[page]") {
  page::Curve curve{100ms};
  std::vector<std::pair<Instant, std::int64_t>> steps;
  std::int64_t value = 0;
  for (int i = 0; i < 40'000; ++i) {  // a log that grows, rests from 20 s to 25 s, and grows twice as fast
    const Instant at = kStart + 1ms * i + (i < 20'000 ? 0s : 5s);
    steps.emplace_back(at, value += i < 20'000 ? 2 : 4);
    curve.add(at, value);
  }
  const auto points = curve.compressed(20, steps.back().first);
  CHECK(points.size() < 40);
  double furthest = 0;
  for (const auto& [at, wanted] : steps)
    furthest = std::max(furthest, std::abs(value_at(points, nanoseconds(at)) - static_cast<double>(wanted)));
  CHECK(furthest < 60);
  CHECK(value_at(points, 22'000'000'000) == 40'000);  // exact while the log does not grow
}

TEST_CASE("seconds have at most five decimal places", "[page]") {
  struct Row {
    std::int64_t nanoseconds;
    const char* text;
  };
  for (const Row& row : {Row{0, "0"}, Row{1'500'000'000, "1.5"}, Row{12'345'678'901, "12.34568"},
                         Row{10'000, "0.00001"}, Row{4'000, "0"}, Row{-2'000'000'000, "-2"}})
    CHECK(page::seconds(row.nanoseconds) == row.text);
}

TEST_CASE("the records that are not replicated after a failover are those above the follower's offset", "[page]") {
  const PageJson data = page_of(R"(
name: The follower cannot reach the new leader
duration: 25s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { checkout: { topic: orders, rate: 2000/s, config: { acks: 1 } } }
timeline:
  - { at: 3s, freeze: followers of orders-0, for: 3s }
  - { at: 5s, crash: broker 1 }
  - { at: 10s, cut: broker 3, from: broker 2, for: 12s }
)");
  const auto during_catch_up = [](const PageJson& curve) {
    std::vector<page::Curve::Point> points;
    for (std::size_t i = 0; i < curve.size(); i += 2)
      points.push_back({static_cast<std::int64_t>(curve[i].get<double>() * 1e9), curve[i + 1].get<std::int64_t>()});
    return value_at(points, 19'500'000'000);
  };
  const PageJson& ends = data["partitions"]["orders-0"]["end"];
  const double on_leader_only = during_catch_up(ends["2"]) - during_catch_up(ends["3"]);
  CHECK(on_leader_only > 16'000);
  CHECK(std::abs(during_catch_up(data["producers"]["checkout"]["alone"]) - on_leader_only) < on_leader_only / 100);
}

TEST_CASE("a report has the queue depths and consumer progress only if the scenario has queues", "[page][queue]") {
  CHECK_FALSE(page_of(kLeaderDies).contains("beside"));
  const PageJson data = page_of(
      "name: a queue\nduration: 20s\nqueues: { jobs: {} }\nconsumers: { work: { queue: jobs, start: 10s } }\n"
      "producers: { store: { queue: jobs, rate: 10/s, count: 50 } }\n");
  REQUIRE(data["beside"].size() == 2);
  const PageJson& jobs = data["beside"][0];
  CHECK(jobs["who"] == "jobs");
  CHECK(jobs["most"] == 50);
  CHECK(jobs["curve"].back() == 0);
  CHECK(data["beside"][1]["who"] == "work");
  CHECK(data["beside"][1]["curve"].back() == 50);
}

TEST_CASE("a report has the actual state, the clients' metadata and the lost records", "[page]") {
  const PageJson data = page_of(kLeaderDies);
  CHECK(states(data, "broker 1") == "running, crashed, starting, running");
  CHECK(states(data, "broker 2") == "running, frozen, running");
  const PageJson& log = data["partitions"]["t-0"];
  REQUIRE(log["registration"].size() >= 2);
  CHECK(log["registration"][0] == PageJson::parse("[0, 1, 0, [1, 2, 3]]"));
  CHECK(log["registration"][1][1] == 2);
  CHECK(log["beliefs"]["p"].back()[1] == 2);
  REQUIRE(data["lost"].size() == 1);
  const PageJson& lost = data["lost"][0];
  const std::int64_t records = data["producers"]["p"]["counts"]["lost"];
  CHECK(records > 150);
  CHECK(lost["records"] == records);
  CHECK(lost["broker"] == 1);
  CHECK(lost["since"] > 7.9);
  CHECK(lost["until"] < 10.1);
  const double elected = log["registration"][1][0];
  CHECK(lost["gone"] > elected);  // as soon as broker 2 learns that it is the leader
  CHECK(lost["gone"] < elected + 0.2);
  REQUIRE(log["cuts"].size() == 1);
  CHECK(log["cuts"][0]["from"] == lost["from"]);
  CHECK(log["cuts"][0]["lost"] == false);
  CHECK(data["producers"]["p"]["lost"].back() == records);
  CHECK(data["silences"].contains("broker 1"));
  CHECK(data["patience"]["broker 1"] == 9);
  CHECK(data["settings"]["values"]["p"]["acks"] == "1");
  CHECK(data["groups"]["g"]["owners"][0][1] == "g/1");
  REQUIRE(data["closeups"].size() == 1);
  CHECK(data["closeups"][0]["messages"].size() > 2);
}

TEST_CASE("the curves of a one-hour run show exactly when the logs stalled during a broker outage", "[page]") {
  page::Curve leader{2s}, follower{2s};
  std::int64_t value = 0;
  for (int second = 0; second < 3600; ++second) {  // the leader is down from 600 s for 30 s; failover takes 9 s
    value += second < 600 || second >= 609 ? 30 + second % 7 : 0;
    follower.add(kStart + 1s * second, value);
    if (second < 600 || second > 630) leader.add(kStart + 1s * second, value);
  }
  const auto of_leader = leader.compressed(60, kStart + 1h), of_follower = follower.compressed(60, kStart + 1h);
  for (const std::int64_t second : {601, 604, 607})
    CHECK(value_at(of_leader, second * 1'000'000'000) == value_at(of_follower, second * 1'000'000'000));
}

TEST_CASE("a report shows which open transaction holds back the last stable offset", "[page]") {
  const PageJson data = page_of(R"(name: a producer dies in its transaction
duration: 30s
topics: { t: { partitions: 1 } }
producers:
  dead: { topic: t, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: d, transaction.timeout.ms: 12000 } }
  plain: { topic: t, rate: 10/s }
consumers: { careful: { topics: [t], members: 1, config: { isolation.level: read_committed } } }
timeline: [ { at: 8700ms, crash: dead } ]
)");
  const PageJson& waits = data["held"]["t-0"];
  REQUIRE(waits.size() == 1);
  CHECK(waits[0][0] > 7.5);
  CHECK(waits[0][0] < 8.8);
  CHECK(waits[0][1] > 18);  // the coordinator checks for timeouts every 10 s
  CHECK(waits[0][2] == "dead");
  CHECK(data["partitions"]["t-0"]["visible"].back() > waits[0][3]);
}

TEST_CASE("a report shows when a power loss destroyed unflushed records", "[page]") {
  const PageJson data = page_of(R"(name: lights out
duration: 30s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 100/s } }
timeline: [ { at: 10s, power_loss: all brokers, for: 2s } ]
)");
  const PageJson& cuts = data["partitions"]["t-0"]["cuts"];
  REQUIRE(!cuts.empty());
  CHECK(cuts[0]["lost"] == true);
  CHECK(cuts[0]["t"] == 10);
  REQUIRE(!data["lost"].empty());
  // The page dates the loss as the story does.
  const auto shows_loss = [&](const PageJson& line) {
    return line["kind"] == "bad" && line["t"] == data["lost"][0]["gone"];
  };
  CHECK(std::ranges::any_of(data["story"], shows_loss));
  CHECK(states(data, "broker 3").starts_with("running, without power"));
}

TEST_CASE("a report shows which machines are partitioned from each other", "[page]") {
  const PageJson data = page_of(R"(name: cut
duration: 20s
topics: { t: { partitions: 1 } }
timeline:
  - { at: 5s, isolate: broker 2, for: 3s }
  - { at: 12s, cut: broker 3, from: broker 1, for: 2s }
)");
  CHECK(states(data, "broker 2") == "running, cut off, running");
  CHECK(states(data, "broker 3") == "running, partly cut off, running");
  CHECK(states(data, "broker 1") == "running");
  const PageJson& cuts = data["cuts"];
  REQUIRE(cuts.size() == 4);
  CHECK(cuts[1][1].empty());
  CHECK(cuts[2][1] == PageJson::parse(R"([["broker 1", "broker 3"], ["broker 3", "broker 1"]])"));
}

TEST_CASE("text from the user is escaped in a report", "[page]") {
  const PageContents contents{
      {{"a</script>", "{\"scenario\":\"</script><b>\"}\n"}}, {{"x.yaml", "<!-- {{DATA}}"}}, "run"};
  const std::string html = page_html(contents, "<b>{{PROGRAM}}</b> & more");
  CHECK(is_page(html));
  CHECK(html.contains("<title>&lt;b>{{PROGRAM}}&lt;/b> &amp; more</title>"));
  CHECK(!html.contains("</script><b>"));
  CHECK(!html.contains("<!-- {{DATA}}"));
  const PageJson document = PageJson::parse(page_document(contents));
  CHECK(document["runs"][0]["run"]["scenario"] == "</script><b>");
  CHECK(!is_page("<!DOCTYPE html><title>mine</title>"));
  CHECK(!html.contains("id=\"engine\""));
  CHECK(!document.contains("live"));
}

TEST_CASE("a report with the engine contains the overrides and data files of its runs", "[page]") {
  PageContents contents{{{"", "{}"}}, {{"x.yaml", "name: x"}}, "run", {}};
  contents.engine = PageEngine{R"({"version":"1</script>"})", {{Change::parse("seed=3")}}, {{"samples.csv", "1ms"}}};
  const std::string html = page_html(contents, "x");
  CHECK(html.contains("<script type=\"application/json\" id=\"engine\">{\"version\":\"1\\u003c/script>\"}</script>"));
  CHECK(PageJson::parse(page_document(contents))["live"] ==
        PageJson::parse(R"({"sets": ["seed=3"], "data": [{"file": "samples.csv", "text": "1ms"}]})"));
}

// Each line has the form "PATH = VALUE of VALUES", with a path that --set accepts.
TEST_CASE("a report lists the settings that the user can change in it", "[page]") {
  const PageJson data = page_of(R"(name: switches
duration: 5s
topics: { t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 10/s, config: { acks: 1 } } }
consumers:
  g: { topics: [t], members: 2 }
  differ: { topics: [t], members: { 1: {}, 2: { process: 1ms } } }
timeline:
  - { id: kill, at: 1500ms, crash: broker 1, for: 1s }
  - { id: drawn, at: 2s..3s, note: somewhen }
  - { at: 4s, note: without a name }
)");
  std::string switches;
  for (const PageJson& setting : data["settings"]["switches"])
    switches += setting["path"].get<std::string>() + " = " + setting["value"].get<std::string>() +
                setting.value("unit", "") + (setting.contains("among") ? " of " + setting["among"].dump() : "") + "\n";
  CHECK(switches == R"(producers.p.config.acks = 1 of ["0","1","all"]
topics.t.config.min.insync.replicas = 2 of ["1","2"]
consumers.g.members = 2
timeline.kill.at = 1.5s
)");
}

}  // namespace kafkasim::sim
