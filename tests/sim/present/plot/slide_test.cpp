// The single pictures of `plot -o`, and the series behind them.
#include "sim/present/plot/slide.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "sim/api/run.hpp"
#include "sim/common/util/files.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::slide_test {
namespace {

constexpr const char* kHealthy = R"(
name: crash
duration: 30s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 200/s } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
)";

const std::string kCrash = std::string{kHealthy} + R"(
timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }, { at: 10s, crash: leader of t-0 }]
variants: { acks-1: { producers.p.config.acks: 1 }, acks-all: { producers.p.config.acks: all } }
)";

struct Recorded {
  testing::Scratch folder;
  std::vector<RunData> runs;

  explicit Recorded(const std::string& scenario) {
    REQUIRE(testing::run_cli({"run", folder.write(scenario), "--out", folder.path("out")}).code == 0);
    for (const std::string& name : run_folders(folder.path("out"))) runs.push_back(read_run(folder.path("out"), name));
  }
};

const Recorded& crash() {
  static const Recorded recorded{kCrash};
  return recorded;
}

std::size_t labels_with(const Slide& chart, const std::string& text) {
  std::size_t count = 0;
  for (const Panel& panel : chart.panels)
    for (const TextLabel& label : panel.labels) count += !label.text.contains(text) ? 0 : 1;
  return count;
}

}  // namespace

TEST_CASE("the percentiles of a healthy run leave out the start-up", "[plot]") {
  const Recorded healthy{kHealthy};
  CHECK(number_of(healthy.runs.at(0).result["latency"]["end_to_end"]["g"]["p99_ms"]) > 3000);
  const PlotRow row = rows_of("latency-cdf", healthy.runs, {}).at(0);
  REQUIRE(row.lines.size() == 1);
  for (const DataLine& line : row.lines) CHECK(line.points.back().y < 0.05);
}

TEST_CASE("the default picture has the lost records, the lag and the latency, unless the scenario names plots",
          "[plot]") {
  std::vector<RunData> runs = crash().runs;
  const auto rows = [](const Slide& chart) {
    return std::ranges::count_if(chart.panels, [](const Panel& row) { return !row.caption.empty(); });
  };
  const Slide chart = slide_chart(runs, {});
  REQUIRE(rows(chart) == 2);
  CHECK(labels_with(chart, runs[0].result["records"]["p"]["lost"].text() + " lost") == 1);
  CHECK(labels_with(chart, "is down") == runs.size());
  CHECK(spare_lines(chart) >= 0);
  CHECK(rows(slide_chart({runs[1]}, {})) == 2);
  runs[0].plots = {"lag"};
  CHECK(rows(slide_chart(runs, {})) == 1);
}

TEST_CASE("a burst and an outage between two samples are drawn, and a chosen time is sampled again", "[plot]") {
  const testing::Scratch folder;
  std::filesystem::create_directory(folder.path("out"));
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.folder = folder.path("out");
  documents.files = {.trace = false, .page = false, .from = kStart + 200s, .to = kStart + 204s};
  run_scenario(testing::load_text(R"(
name: burst
duration: 10min
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 1 } }
topics: { t: {} }
producers: { p: { topic: t } }
consumers: { g: { topics: [t], process: 100us } }
timeline: [{ at: 100.5s, send: p, records: 500 }, { at: 300.5s, freeze: broker 1, for: 1s }]
)")
                   .front(),
               watch);
  const std::vector<RunData> runs{read_run(folder.path("out"), "")};
  CHECK(highest(slide_chart(runs, {.plots = {"lag"}}).panels.back().curves.at(0).points) ==
        number_of(runs[0].result["lag"]["g"]["peak"]));
  const Box outage = slide_chart(runs, {.plots = {"availability"}}).panels.back().boxes.at(2);
  CHECK(outage.colour == Hue::unavailable);
  CHECK(outage.left == 300.5);
  CHECK(outage.right == 301.5);
  CHECK(rows_of("committed_lag", runs, {.from = 200, .to = 204}).at(0).lines.at(0).points.size() > 400);
}

TEST_CASE("no line joins the latencies of two records, and values of 0 are drawn", "[plot]") {
  const Recorded two{R"(
name: two records
topics: { t: {} }
producers: { p: { topic: t } }
timeline: [{ at: 1s, send: p, records: 1 }, { at: 9s, send: p, records: 1 }]
show: [lost(p)]
)"};
  const Slide chart = slide_chart(two.runs, {.plots = {"latency"}});
  REQUIRE_FALSE(chart.panels.back().curves.empty());
  for (const Curve& curve : chart.panels.back().curves)
    for (std::size_t i = 1; i < curve.points.size(); ++i)
      CHECK((std::isnan(curve.points[i - 1].y) || curve.points[i].x - curve.points[i - 1].x < 1));
  CHECK(labels_with(slide_chart(two.runs, {.plots = {"values"}}), "0") == 1);
}

TEST_CASE("a picture has the chosen height, however many plots it has", "[plot]") {
  const Slide chart = slide_chart(
      crash().runs, {.plots = {"committed_lag", "latency", "end-to-end", "durability"}, .width = 1600, .height = 900});
  CHECK(std::stod(lay_out(chart).at("sizes")) == Approx(1));
  CHECK(is_legible(chart));
  CHECK_FALSE(is_legible(slide_chart(crash().runs, {.plots = std::vector<std::string>(20, "lag")})));
}

TEST_CASE("the curve of a final metric is its running total", "[plot]") {
  const testing::Scratch folder;
  auto scenario = std::make_shared<Scenario>(*testing::load_text(kCrash).front());
  scenario->curves = {{"lost", "lost(p)", {}}, {"kept", "acked(p) - lost(p)", {}}};
  std::filesystem::create_directory(folder.path("out"));
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.folder = folder.path("out");
  run_scenario(scenario, watch);
  const RunData run = read_run(folder.path("out"), "");
  REQUIRE(highest(run.points(&RunData::curves, "lost []")) > 100);
  for (std::size_t row = 0; row < run.records.rows.size(); ++row) {
    const double lost = run.records.number(row, run.records.column("p lost"));
    CHECK(run.curves.number(row, 1) == lost);
    CHECK(run.curves.number(row, 2) == run.records.number(row, run.records.column("p acked")) - lost);
  }
}

TEST_CASE("a pause names the partitions apart that stop only when the restarted member joins", "[plot]") {
  const Result result = *run_scenario(testing::load_text(R"(
name: restart
duration: 70s
topics: { t: { partitions: 6 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], members: 3, config: { partition.assignment.strategy: range } } }
timeline: [{ at: 20s, crash: g/3, for: 10s }]
)")
                                          .front(),
                                      {});
  const auto pause = std::ranges::find_if(
      result.findings, [](const Finding& finding) { return finding.symptom.id() == "finding.pause"; });
  REQUIRE(pause != result.findings.end());
  CHECK(pause->part == 2);
  CHECK(pause->symptom.text().contains("4 more"));
}

TEST_CASE("the pictures of losses and ordering have the counts of result.json", "[plot]") {
  const Slide lost = slide_chart(crash().runs, {.plots = {"lost"}});
  const Slide order = slide_chart(crash().runs, {.plots = {"ordering"}});
  for (std::size_t r = 0; r < crash().runs.size(); ++r) {
    const JsonValue counts = crash().runs[r].result["records"]["p"];
    CHECK(highest(lost.panels.back().curves[r].points) == number_of(counts["lost"]));
    const std::vector<Area>& areas = order.panels[r].areas;
    CHECK(std::ranges::any_of(areas, [](const Area& area) { return area.colour == Hue::reordered; }) ==
          (number_of(counts["reordered"]) > 0));
  }
}

TEST_CASE("the partition of a crashed member pauses until the session expires", "[plot][soak]") {
  const Recorded group{R"(
name: member
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 10000, heartbeat.interval.ms: 1000 } } }
timeline: [{ at: 12s, crash: g/2 }]
)"};
  const Slide chart = slide_chart(group.runs, {.plots = {"ownership"}});
  Box longest;
  for (const Box& box : chart.panels.at(1).boxes)
    if (box.colour == Hue::pause && box.right - box.left > longest.right - longest.left) longest = box;
  CHECK(longest.left == Approx(12));
  CHECK(longest.right == Approx(22).margin(1.1));
  CHECK(labels_with(chart, "C1") == 2);
}

TEST_CASE("ownership draws a pause without a rebalance, and the time in on.assigned", "[plot][soak]") {
  const Recorded group{R"(
name: pauses
start: warm
duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], on.assigned: 3s } }
timeline: [{ at: 2s, freeze: g/1, for: 7s }, { at: 15s, join: g }]
)"};
  const Slide chart = slide_chart(group.runs, {.plots = {"ownership"}});
  std::vector<double> lengths;
  for (const Box& box : chart.panels.at(1).boxes)
    if (box.colour == Hue::pause) lengths.push_back(box.right - box.left);
  REQUIRE(lengths.size() == 2);
  CHECK(lengths[0] == Approx(7));
  CHECK(lengths[1] == Approx(3).margin(0.1));
}

TEST_CASE("the latency breakdown has a bar for each producer, also with compression and a quota", "[plot]") {
  const Recorded producers{R"(
name: parts
duration: 5s
topics: { t: {} }
producers:
  compressing: { topic: t, rate: 20/s, value.size: 50KB, config: { compression.type: gzip } }
  limited: { topic: t, rate: 20/s, value.size: 50KB }
  plain: { topic: t, rate: 20/s }
timeline: [{ at: 0s, quota: limited, producer_byte_rate: 300KB/s }]
)"};
  std::string data;
  for (const auto& [file, text] : lay_out(slide_chart(producers.runs, {.plots = {"latency-split"}}))) data += text;
  for (const char* label : {"compressing", "limited", "plain", "throttled"}) {
    INFO(label);
    CHECK(data.contains(label));
  }
}

TEST_CASE("plot -o writes the format of the extension, and keeps the old picture after an error", "[plot][soak]") {
  const std::string result = crash().folder.path("out"), picture = crash().folder.path("old.png");
  write_file(picture, "old");
  for (std::vector<std::string> arguments :
       std::vector<std::vector<std::string>>{{"--plot", "nothing"},
                                             {"--plot", "ordering", "--plot", "lag"},
                                             {"--client", "nobody"},
                                             {"--variant", "none"},
                                             {"--from", "soon"},
                                             {"--from", "9s", "--to", "8s"},
                                             {"--from", "1h"},
                                             {"--size", "16x9"},
                                             {"--layout", "grid"},
                                             {"--metric", "lost(p) after 5s"},
                                             {"--metric", "isr(t-0)"},
                                             {"--metric", "lag("}}) {
    INFO(arguments.front() << " " << arguments.back());
    arguments.insert(arguments.begin(), {"plot", result, "-o", picture});
    CHECK(testing::run_cli(arguments).code == 2);
  }
  CHECK(read_file(picture) == "old");
  for (const auto& [name, start] : {std::pair{"a.png", "\x89PNG"}, {"a.pdf", "%PDF"}, {"a.svg", "<?xml"}}) {
    const auto drawn = testing::run_cli({"plot", result, "--metric", "lag(g)", "-o", crash().folder.path(name)});
    if (drawn.err.contains("gnuplot is not installed")) return;
    REQUIRE(drawn.code == 0);
    CHECK(read_file(crash().folder.path(name)).starts_with(start));
  }
  CHECK(!read_file(crash().folder.path("a.svg")).contains("<title>"));
}

TEST_CASE("plot of a scenario names its picture, and replaces only its own", "[plot][soak]") {
  const testing::Scratch folder;
  const std::filesystem::path scenario = folder.write(kHealthy), before = std::filesystem::current_path();
  const std::string name = scenario.stem().string() + ".png";
  std::filesystem::current_path(folder.path(""));
  const auto first = testing::run_cli({"plot", scenario}),
             second = testing::run_cli({"plot", scenario, "--plot", "lag"});
  write_file(name, "a photo");
  const auto third = testing::run_cli({"plot", scenario});
  const std::string kept = read_file(name);
  std::filesystem::current_path(before);
  if (first.err.contains("gnuplot is not installed")) return;
  CHECK(first.out == name + "\n");
  CHECK(second.code == 0);
  CHECK(third.code == 2);
  CHECK(kept == "a photo");
}

TEST_CASE("report accepts a scenario", "[plot][soak]") {
  const testing::Scratch folder;
  const auto written = testing::run_cli({"report", folder.write(kHealthy), "-o", folder.path("page.html")});
  REQUIRE(written.code == 0);
  CHECK(read_file(folder.path("page.html")).contains("</html>"));
}

TEST_CASE("a lesson has its answer above the table, unless it was changed", "[cli]") {
  const auto summary = [](std::vector<std::string> options) {
    options.insert(options.begin(), {"run", "where-a-consumer-goes-on"});
    return testing::run_cli(options).out;
  };
  const std::string text = summary({});
  CHECK(text.find("\nTimeline") < text.find("\nResult"));
  CHECK(text.find("\nResult") < text.find("\n  Answer: "));
  CHECK(text.find("\n  Answer: ") < text.find("\nMeasurements"));
  CHECK(!text.contains(" == "));
  CHECK(summary({"--all"}).contains(" == "));
  CHECK(!summary({"--set", "cluster.brokers=4"}).contains("Answer: "));
}

}  // namespace kafkasim::sim::slide_test
