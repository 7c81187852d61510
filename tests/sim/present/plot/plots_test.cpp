// The content of the plots, from a run to the laid-out charts. Only the last test needs gnuplot.
#include "sim/present/plot/plots.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>

#include "sim/common/util/files.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/chart/chart_builder.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/present/plot/value_rows.hpp"
#include "sim/scenario/model/plot_names.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kLeaderCrash = R"(
name: crash
duration: 20s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 50/s, config: { enable.idempotence: false } } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 4s, freeze: followers of t-0, for: 3s }
  - { at: 6s, crash: leader of t-0 }
variants: { acks-1: { producers.p.config.acks: 1 }, acks-all: { producers.p.config.acks: all } }
expect: [gap(p) > 1s, lost(p) >= 0, lost(p) < acked(p)]
)";

constexpr const char* kSlowConsumer = R"(
name: slow
duration: 30s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 50/s } }
consumers: { g: { topics: [t], process: 1ms, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 8s, slow: g, process: 100ms, for: 10s }]
show: [max(position_lag(g))]
)";

// `source` is a scenario file or the name of a lesson.
std::vector<RunData> runs_from(const std::string& source) {
  const testing::Scratch folder;
  const testing::CliResult run = testing::run_cli({"run", source, "--out", folder.path("out")});
  INFO(run.out << run.err);
  REQUIRE(run.code == 0);
  std::vector<RunData> runs;
  for (const std::string& name : run_folders(folder.path("out"))) runs.push_back(read_run(folder.path("out"), name));
  return runs;
}

std::vector<RunData> runs_of(const std::string& scenario) {
  const testing::Scratch folder;
  return runs_from(folder.write(scenario));
}

const std::vector<RunData>& crash_runs() {
  static const std::vector<RunData> runs = runs_of(kLeaderCrash);
  return runs;
}

const RunData& crash_run(const std::string& variant) {
  return *std::ranges::find_if(crash_runs(), [&](const RunData& run) { return run.variant == variant; });
}

double final_value(const Csv& series, const std::string& column) {
  return series.number(series.rows.size() - 1, series.column(column));
}

bool has_label(const Slide& chart, const std::string& start) {
  for (const Panel& panel : chart.panels)
    for (const TextLabel& label : panel.labels)
      if (label.text.starts_with(start)) return true;
  return false;
}

}  // namespace

TEST_CASE("the cumulative series end with the counts of result.json", "[plot]") {
  for (const RunData& run : crash_runs()) {
    for (const std::string count : {"acked", "failed", "lost", "duplicated", "reordered"})
      CHECK(final_value(run.records, "p " + count) == number_of(run.result["records"]["p"][count]));
    for (const std::string count : {"delivered", "processed", "redelivered", "skipped"})
      CHECK(final_value(run.records, "g " + count) == number_of(run.result["delivery"]["g"][count]));
    CHECK(final_value(run.offsets, "t-0 log_end") == number_of(run.result["partitions"]["t-0"]["log_end"]));
  }
}

TEST_CASE("the lost records are those acknowledged while the followers were frozen", "[plot]") {
  const Points lost = crash_run("acks-1").points(&RunData::records, "p lost");
  REQUIRE(highest(lost) > 90);
  for (const Curve::Point& point : lost) {
    if (point.x < 3.9) CHECK(point.y == 0);
    if (point.x > 6.1) CHECK(point.y == highest(lost));
  }
}

TEST_CASE("the backlog is known from time 0, and includes polled records", "[plot][soak]") {
  const std::vector<RunData> runs = runs_of(kSlowConsumer);
  const Points backlog = runs.front().points(&RunData::lag, "g");
  CHECK(backlog.front().x == 0);
  for (const Curve::Point& point : backlog) {
    CHECK(point.y >= 0);
    if (point.x < 2) CHECK(point.y == Approx(50 * point.x).margin(3));  // the group has not formed yet
    if (point.x > 9 && point.x < 17) CHECK(point.y == Approx(40 * (point.x - 8)).margin(10));
  }
}

TEST_CASE("after a consumer's crash, each record behind the commit is lag or a repeat", "[plot]") {
  const std::vector<RunData> runs = runs_of(R"(
name: crash in a batch
duration: 20s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest, max.poll.records: 20 } } }
timeline: [{ at: 14s, crash: g/1 }]
)");
  const auto at_17_s = [&](Csv RunData::*series) {
    const Points points = runs.front().points(series, "g");
    return std::ranges::find_if(points, [](const auto& point) { return point.x >= 17; })->y;
  };
  CHECK(at_17_s(&RunData::repeats) > 0);
  CHECK(at_17_s(&RunData::lag) + at_17_s(&RunData::repeats) == Approx(at_17_s(&RunData::committed_lag)).margin(1));
}

TEST_CASE("a record that two members hold counts once in the backlog", "[plot][soak]") {
  for (const auto& [lesson, group, records] : {std::tuple{"F09-zombie-commit", "billing", 200},
                                               {"F09-zombie-commit", "loose", 200},
                                               {"T09-zombie-consumer", "biller", 1},
                                               {"seven-minute-message", "g", 1}})
    for (const RunData& run : runs_from(lesson)) {
      INFO(lesson << ", group " << group);
      CHECK(highest(run.points(&RunData::lag, group)) == records);
    }
}

TEST_CASE("only expectations with a single measured value become lines", "[plot]") {
  const std::vector<std::string> lines = measured_lines({crash_run("acks-all")}).front();
  REQUIRE(lines.size() == 2);
  CHECK(lines.back() == "lost(p): 0");
}

TEST_CASE("the output of a pipeline ends with the counts of result.json", "[plot][soak]") {
  const std::vector<RunData> runs = runs_from("one-crash-three-promises");
  for (const RunData& run : runs)
    for (const std::string effect : {"once", "twice", "missing"})
      CHECK(final_value(run.records, "biller effects_" + effect) == number_of(run.result["effects"]["biller"][effect]));
  CHECK(has_label(slide_chart(runs, {.plots = {"effects"}}), "inputs with"));
  CHECK(rows_of("effects", crash_runs(), {}).empty());
}

TEST_CASE("the producers of queues have series, and the bars of one unit are proportional", "[plot]") {
  const std::vector<RunData> runs = runs_from("the-power-fails");
  const JsonValue producers = runs.front().result["queues"]["producers"];
  REQUIRE_FALSE(producers.keys().empty());
  for (const std::string& name : producers.keys())
    CHECK(final_value(runs.front().records, name + " acked") == number_of(producers[name]["acked"]));
  const std::vector<ValueRow> rows = value_rows(runs);
  REQUIRE(rows.size() == 8);
  Slide chart;
  add_value_rows(rows, chart, 2);
  const std::vector<Box>& bars = chart.panels.front().boxes;
  std::size_t bar = 0;
  for (const ValueRow& row : rows) {
    if (row.numbers.front() == 0) continue;
    const Box& box = bars.at(bar++);
    CHECK((box.right - box.left) / (bars.front().right - bars.front().left) == Approx(row.numbers.front() / 1000));
  }
}

TEST_CASE("a list of records becomes boxes, and a repeated value has another colour", "[plot]") {
  const std::vector<ValueRow> rows = value_rows(runs_from("P06-the-application-sends-again"));
  REQUIRE(rows.size() == 2);
  CHECK(rows.back().lists.front() == std::vector<std::string>{"r0", "r0"});
  Slide chart;
  add_value_rows(rows, chart, 2);
  CHECK(chart.panels.front().boxes.at(1).colour != chart.panels.front().boxes.at(2).colour);
}

TEST_CASE("waiting for linger.ms is no write outage", "[plot]") {
  const std::vector<RunData> runs = runs_of(R"(
name: linger
duration: 20s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 5/s, config: { linger.ms: 3s } } }
)");
  for (const JsonValue& problem : runs.front().result["problems"].elements())
    CHECK(problem["metric"].string() != "outage");
  const Chart chart = chart_of_plot(runs, {}).value_or(Chart{});
  for (const HeaderItem& item : chart.columns.at(0).faults) CHECK(item.label == "traffic ends");
}

TEST_CASE("each client has its own colour and label, and the advice on other clients is not drawn", "[plot]") {
  std::string scenario = "name: producers\nduration: 2s\ntopics: { t: {} }\nproducers:\n";
  for (const char name : std::string{"zyxwvusr"}) scenario += std::string{"  "} + name + ": { topic: t, rate: 20/s }\n";
  const std::vector<RunData> runs = runs_of(scenario);
  const SlideOptions options{.plots = {"acknowledged", "latency"}};
  const Chart lines = chart_of_plot(runs, options).value_or(Chart{});
  REQUIRE(lines.rows.size() == 2);
  for (const ChartRow& row : lines.rows) {
    std::set<int> colours;
    for (const ChartLine& line : row.panels.at(0).lines)
      CHECK((colours.insert(line.colour).second && !line.labels.empty()));
    CHECK(colours.size() == kMaxSharedLines);
  }
  const Slide chart = slide_chart(runs, options);
  CHECK(chart.advice.contains("--client"));
  for (const auto& [file, text] : lay_out(chart)) CHECK(!text.contains("choose"));
}

TEST_CASE("each plot that a scenario can name has a picture", "[plot]") {
  for (const PlotName& plot : kPlotNames) {
    INFO(plot.name);
    // These need a pipeline, a line of `show`, and the folder of the run.
    if (plot.name == "effects" || plot.name == "values" || plot.name == "ordering" || plot.name == "ownership")
      continue;
    if (plot.name != "pauses") CHECK(named_chart(crash_runs(), {.plots = {std::string{plot.name}}}).has_value());
  }
}

TEST_CASE("any number of runs fits one overview, and the other plots get more pages", "[plot][soak]") {
  for (const std::size_t count : {1U, 2U, 4U, 5U, 7U, 60U}) {
    CAPTURE(count);
    std::vector<RunData> runs;
    for (std::size_t i = 0; i < count; ++i) {
      runs.push_back(crash_runs()[i % 2]);
      runs.back().variant += std::to_string(i);
    }
    const Slide overview = slide_chart(runs, {});
    CHECK(is_legible(overview));
    CHECK((overview.columns == count || overview.panels.front().rows.size() == count));
    if (count > 7) continue;
    const std::vector<Plot> plots = plots_of(runs);
    CHECK(plots.front().name == "overview");
    CHECK(std::ranges::any_of(plots, [](const Plot& plot) { return plot.name == "committed_lag-2"; }) == (count > 6));
  }
}

TEST_CASE("plot lists the overview first", "[plot]") {
  const testing::Scratch folder;
  const std::string file = folder.write("name: idle\nduration: 1s\ntopics: { t: { partitions: 1 } }\n");
  REQUIRE(testing::run_cli({"run", file, "--out", folder.path("out")}).code == 0);
  CHECK(testing::run_cli({"plot", folder.path("out")}).out.starts_with(folder.path("out/overview.svg")));
  CHECK(std::filesystem::exists(folder.path("out/overview.png")));
  // An SVG viewer knows no font family with a style in its name.
  CHECK(!read_file(folder.path("out/overview.svg")).contains("Sans:Bold"));
}

}  // namespace kafkasim::sim
