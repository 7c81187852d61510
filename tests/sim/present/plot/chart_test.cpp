// What a chart says: its header, which variants share a panel, its bounds and its percentiles.
#include <algorithm>
#include <cmath>
#include <set>

#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/chart/chart_builder.hpp"
#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/draw/header_strips.hpp"
#include "sim/present/plot/draw/label_placer.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::chart_test {
namespace {

using Layout = SlideOptions::Layout;
using Periods = std::vector<std::pair<double, double>>;

const std::string kPipeline = R"(
duration: 60s
topics: { t: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 40/s, key: uniform(100) } }
consumers: { g: { topics: [t], members: 2, process: 5ms, config: { session.timeout.ms: 10000 } } }
)";

std::vector<RunData> record(const std::string& scenario) {
  const testing::Scratch folder;
  const auto run =
      testing::run_cli({"run", folder.write("name: x\nstart: warm\n" + scenario), "--out", folder.path("out")});
  INFO(run.err);
  REQUIRE(run.code <= 1);
  std::vector<RunData> runs;
  for (const std::string& name : run_folders(folder.path("out"))) runs.push_back(read_run(folder.path("out"), name));
  return runs;
}

Chart chart_for(const std::vector<RunData>& runs, const SlideOptions& options = {}) {
  const std::optional<Chart> chart = chart_of_plot(runs, options);
  REQUIRE(chart.has_value());
  return chart.value_or(Chart{});
}

Periods periods_of(const HeaderItem& item) {
  Periods periods;
  for (const TimeBar& bar : item.bars) periods.emplace_back(bar.begin, bar.end);
  return periods;
}

const ChartPanel& first_panel(const Chart& chart, std::size_t row = 0) { return chart.rows.at(row).panels.at(0); }

double figure_of(const RunData& run, Figure figure) {
  for (const FigureValue& value : run.figures)
    if (value.figure == figure) return static_cast<double>(value.amount) / (row_of(figure).is_time() ? 1e9 : 1);
  return std::nan("");
}

// `em` and `line` are the sizes of the text in the units of the labels' coordinates.
void check_no_overlap(const std::vector<TextLabel>& labels, double em, double line) {
  for (const TextLabel& label : labels)
    for (const TextLabel& other : labels) {
      INFO(label.text << " and " << other.text);
      CHECK((&other == &label || std::abs(other.y - label.y) >= 0.9 * line || other.x < label.x ||
             other.x >= label.x + text_width(label.text) * em));
    }
}

}  // namespace

TEST_CASE("each fault has its own bar, and the causes are exactly those of the summary", "[plot]") {
  const std::vector<RunData> runs =
      record(kPipeline + "timeline: [{ at: 5s, crash: broker 1, for: 45s }, { at: 25s, crash: broker 2, for: 15s }]");
  const Chart chart = chart_for(runs);
  const ChartColumn& header = chart.columns.at(0);
  CHECK(periods_of(header.faults.at(0)) == Periods{{5, 50}});
  CHECK(periods_of(header.faults.at(1)) == Periods{{25, 40}});
  std::set<std::string> printed, drawn;
  for (const JsonValue& problem : runs[0].result["problems"].elements())
    for (const JsonValue& part : problem["parts"].elements())
      for (const JsonValue& cause : part["causes"].elements())
        if (problem["in_summary"].text() == "true" && !cause["label"].string().empty())
          printed.insert(cause["label"].string());
  double last = 0;
  for (const HeaderItem& cause : header.causes) {
    const std::size_t second = cause.label.find("; ");  // two causes with the same periods share a bar
    drawn.insert(cause.label.substr(0, second));
    if (second != std::string::npos) drawn.insert(cause.label.substr(second + 2));
    last = std::max(last, cause.bars.back().end);
  }
  CHECK(drawn == printed);
  CHECK(drawn.size() >= 2);
  // The last wait ends when broker 2 is in the ISR again, and not with an election.
  CHECK(last > 40);
  CHECK(first_panel(chart).lines.at(0).labels.size() == 2);
}

TEST_CASE("a failure without a timeline entry has an open bar, and a blocked producer ends no traffic", "[plot]") {
  const std::vector<RunData> runs = record(R"(
duration: 40s
settle: 10s
cluster: { disk: { capacity: 2MB } }
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s, value.size: 10KB, config: { buffer.memory: 200000 } } }
)");
  const HeaderItem halt = chart_for(runs).columns.at(0).faults.at(0);
  CHECK_THAT(halt.label, Catch::Contains("full disk"));
  CHECK(halt.bars.at(0).begin == Approx(10).margin(1));
  CHECK(halt.bars.at(0).is_open);
  CHECK(runs[0].traffic_end == 40);
}

TEST_CASE("a broker that halts as soon as its disk is filled has one bar", "[plot]") {
  const Chart chart = chart_for(record(kPipeline + "timeline: [{ at: 8s, fill_disk: broker 2 }]"));
  const std::vector<HeaderItem>& faults = chart.columns.at(0).faults;
  CHECK(std::ranges::count_if(faults, [](const HeaderItem& item) { return item.label.contains("full disk"); }) == 1);
}

TEST_CASE("the cause of a lasting latency covers its period, and not only one slow record", "[plot]") {
  const Chart chart = chart_for(record(R"(
duration: 40s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 80/s } }
timeline: [{ at: 10s, degrade: followers of t-0, latency: 80ms, for: 20s }]
)"));
  const TimeBar bar = chart.columns.at(0).causes.at(0).bars.at(0);
  CHECK(bar.begin == Approx(10).margin(1));
  CHECK(bar.end == Approx(30).margin(1));
}

TEST_CASE("close periods of one cause are one bar", "[plot]") {
  const Chart chart = chart_for(record(kPipeline + "timeline: [{ at: 15s, degrade: p, loss: 25%, for: 20s }]"));
  CHECK(chart.columns.at(0).causes.at(0).bars.size() <= 3);
  CHECK(chart.columns.at(0).causes.at(0).bars.front().begin >= 15);
}

TEST_CASE("the latency of a producer has no bar for the longer wait of a consumer", "[plot]") {
  const std::vector<RunData> runs = record(kPipeline + R"(
timeline: [{ at: 10s, power_loss: leader of t-0, for: 15s }]
variants: { impatient: { producers.p.config.request.timeout.ms: 5000 } }
)");
  for (const auto& [plot, end] : {std::pair{"latency", 19.0}, {"end-to-end", 40.0}}) {
    const Chart chart = chart_for(runs, {.plots = {plot}});
    double last = 0;
    for (const HeaderItem& cause : chart.columns.at(0).causes) last = std::max(last, cause.bars.back().end);
    CHECK(last == Approx(end).margin(2));
  }
}

TEST_CASE("if no record waits, the default picture has the harm to records and not the lag", "[plot]") {
  const std::vector<RunData> runs = record(kPipeline + R"(
timeline: [{ at: 10s, drop: Produce response, count: 3 }]
variants: { plain: { producers.p.config.enable.idempotence: false } }
)");
  const Chart chart = chart_for(runs);
  REQUIRE(chart.rows.size() == 2);
  CHECK(first_panel(chart, 1).lines.at(0).labels.at(0).figure.figure == Figure::duplicated);
  CHECK(highest(first_panel(chart, 1).lines.at(0).points) == figure_of(runs[0], Figure::duplicated));
}

TEST_CASE("the fall of the records in a producer has a label only if sends fail", "[plot]") {
  for (const auto& [timeout, labels] : {std::pair{"10000", 2U}, {"120000", 1U}}) {
    const Chart chart = chart_for(record(kPipeline + R"(
timeline: [{ at: 10s, isolate: p, for: 25s }]
variants: { v: { producers.p.config.request.timeout.ms: 5000, producers.p.config.delivery.timeout.ms: )" +
                                         timeout + " } }"),
                                  {.plots = {"lag"}});
    CHECK(first_panel(chart).lines.at(0).labels.size() == labels);
  }
}

TEST_CASE("brokers with the same failure at the same time share a bar", "[plot]") {
  RunData run;
  run.last = 100;
  for (const auto& [id, begin] : {std::pair{"10", 20.0}, {"2", 20.1}, {"3", 50.0}})
    run.marks.push_back({begin, 100, true, std::string{"broker "} + id + " has halted", "", "halt", {"broker"}});
  const std::vector<HeaderItem> faults = headers_of({&run, 1}, true, time_axis(100), {}).at(0).faults;
  REQUIRE(faults.size() == 2);
  CHECK(faults[0].label.starts_with("brokers 2 and 10 "));
  CHECK(periods_of(faults[1]) == Periods{{50, 100}});
}

TEST_CASE("the header marks each application of a repeated entry, and each step of a rolling restart", "[plot]") {
  const std::string start = "duration: 40s\ntopics: { t: {} }\nproducers: { p: { topic: t } }\n";
  const SlideOptions whole{.plots = {"acknowledged"}, .from = 0};
  const std::vector<HeaderItem> repeated = chart_for(record(start + R"(
timeline:
  - { every: 3s from 1s until 8s, freeze: broker 3, for: 2s }
  - { every: 2s from 2s until 8s, send: p, records: 1 }
)"),
                                                     whole)
                                               .columns.at(0)
                                               .faults;
  CHECK(periods_of(repeated.at(0)) == Periods{{1, 3}, {4, 6}, {7, 9}});
  CHECK(periods_of(repeated.at(1)) == Periods{{2, 2}, {4, 4}, {6, 6}, {8, 8}});
  const std::vector<HeaderItem> steps =
      chart_for(record(start + "timeline: [{ at: 1s, restart: all brokers, one_by_one: true }]"), whole)
          .columns.at(0)
          .faults;
  REQUIRE(steps.size() == 3);
  CHECK(steps[0].bars.at(0).end <= steps[1].bars.at(0).begin);
}

TEST_CASE("variants share a panel if each has one line in it, unless the layout is chosen", "[plot]") {
  const std::vector<RunData> runs = record(kPipeline + R"(
timeline: [{ at: 10s, rate: p, to: 600/s, for: 10s }]
variants: { two: {}, one: { consumers.g.members: 1, expect: [peak_lag(g) < 5000] } }
)");
  struct Row {
    const char* plot;
    Layout layout;
    std::size_t columns;
  };
  for (const Row& row : {Row{"lag", Layout::automatic, 1},
                         {"lag", Layout::columns, 2},
                         {"latency", Layout::automatic, 2},
                         {"latency", Layout::overlay, 1},
                         {"latency-cdf", Layout::automatic, 1}}) {
    INFO(row.plot);
    CHECK(chart_for(runs, {.plots = {row.plot}, .layout = row.layout}).columns.size() == row.columns);
  }
  const Chart chart = chart_for(runs, {.plots = {"lag"}});
  CHECK(first_panel(chart).bounds.at(0).label.ends_with("(one)"));
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const LineLabel& label = first_panel(chart).lines.at(r).labels.at(0);
    CHECK(label.text.starts_with(runs[r].variant));
    CHECK(static_cast<double>(label.figure.amount) == figure_of(runs[r], Figure::peak_lag));
    CHECK(label.at.value_or(Curve::Point{}).y == figure_of(runs[r], Figure::peak_lag));
  }
}

TEST_CASE("a bound is drawn only in the panel of its figure", "[plot]") {
  const std::vector<RunData> runs = record(kPipeline + R"(
timeline: [{ at: 10s, slow: g, process: 100ms, for: 10s }]
expect: [peak_lag(g) < 300, lag(g) < 7, max(committed_lag(g)) <= 900, "time_to_processed(g, max) < 8s",
  "latency(p, p99) < 50ms", acked(p) between 2000 and 2500, max(lag(g)) < 5 before 2s]
show: [total(lag(g) > 100)]
review: { goals: { fast: "time_to_processed(g, p99) < 2s", calm: { leader-crash: peak_lag(g) < 10 } } }
)");
  struct Row {
    std::vector<std::string> plots;
    std::set<double> bounds;
  };
  for (const Row& row : {Row{{"lag"}, {100, 300}},
                         {{"committed_lag"}, {900}},
                         {{}, {8}},
                         {{"latency"}, {0.05}},
                         {{"latency-cdf"}, {2, 8}},
                         {{"acknowledged"}, {2000, 2500}},
                         {{"throughput"}, {}}}) {
    INFO((row.plots.empty() ? "default" : row.plots[0]));
    const Chart chart = chart_for(runs, {.plots = row.plots});
    std::set<double> bounds;
    for (const ChartBound& bound : first_panel(chart).bounds) bounds.insert(bound.value);
    CHECK(bounds == row.bounds);
  }
}

TEST_CASE("percentile curves are complete, and have the summary's median and p99", "[plot]") {
  // The records of a burst have few different latencies, and the two instances are one client.
  const std::vector<RunData> runs = record(R"(
duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s, burst: 200, instances: 2 } }
consumers: { g: { topics: [t], process: 20ms } }
)");
  struct Row {
    std::vector<std::string> clients;
    Figure median, p99;
  };
  for (const Row& row : {Row{{}, Figure::median_time_to_processed, Figure::p99_time_to_processed},
                         {{"p"}, Figure::median_latency, Figure::p99_latency}}) {
    const Chart chart = chart_for(runs, {.plots = {"latency-cdf"}, .clients = row.clients});
    REQUIRE(first_panel(chart).lines.size() == 1);
    const ChartLine& line = first_panel(chart).lines[0];
    CHECK(line.points.front().x == kMedianRank);
    CHECK(line.points.back().x == 1000);
    CHECK(line.labels.at(0).at.value_or(Curve::Point{}).y == figure_of(runs[0], row.median));
    CHECK(line.labels.at(1).at.value_or(Curve::Point{}).y == figure_of(runs[0], row.p99));
  }
}

TEST_CASE("narrow columns keep the labels of the median and the p99", "[plot]") {
  const std::vector<RunData> runs = record(R"(
duration: 10s
topics: { t: {} }
producers: { p: { topic: t, rate: 1100/s } }
variants: { a: {}, b: { seed: 2 }, c: { seed: 3 }, d: { seed: 4 } }
)");
  const std::string ticks =
      lay_out(slide_chart(runs, {.plots = {"latency-cdf"}, .layout = Layout::columns})).at("ticks");
  CHECK_THAT(ticks, Catch::Contains("\"median\"") && Catch::Contains("\"p99\"") && !Catch::Contains("\"p90\""));
}

TEST_CASE("records that are processed again are no lag, and have their own line", "[plot]") {
  const std::vector<RunData> runs = record(kPipeline + "timeline: [{ at: 10s, freeze: g/2, for: 30s }]");
  const Chart chart = chart_for(runs, {.plots = {"lag"}});
  const std::vector<ChartLine>& lines = first_panel(chart).lines;
  REQUIRE(lines.size() == 2);
  CHECK(highest(part_of_line(lines[0].points, 39, 45)) < 20);
  CHECK(highest(part_of_line(lines[1].points, 39, 45)) > 100);
  CHECK(lines[1].colour == Hue::repeated);
}

TEST_CASE("a band of lost records says how many partitions it covers", "[plot]") {
  const Chart chart = chart_for(record(kPipeline + R"(
timeline: [{ at: 8s, cut: broker 1, from: [broker 2, broker 3] }, { at: 10s, crash: broker 1 }]
variants: { fast: { producers.p.config.acks: 1 } }
)"));
  CHECK_THAT(first_panel(chart).bands.at(0).label, Catch::Contains("1 of 3 partitions"));
}

TEST_CASE("a crowded header keeps every bar, and its labels are whole and apart at any width", "[plot]") {
  ChartColumn column;
  for (int i = 0; i < 40; ++i) {
    const std::string name = "broker " + std::to_string(i);
    column.faults.push_back(
        {name + " is separated from all controllers", name + " cut", Palette::black, {{i * 2.4, i * 2.4 + 3}}});
  }
  for (const double width : {14.0, 24.0, 70.0}) {
    const Panel strip = header_strips({column}, time_axis(100), width).at(0);
    CHECK(strip.boxes.size() == column.faults.size());
    CHECK(strip.height <= 7.5);
    check_no_overlap(strip.labels, 100 / width, 1);
    for (const TextLabel& label : strip.labels) {
      CHECK(!label.text.contains("..."));
      CHECK(label.x + text_width(label.text) * 100 / width <= 100 + 2 * 100 / width);
    }
  }
}

TEST_CASE("a vertical line has a gap where a label crosses it", "[plot]") {
  Panel panel;
  for (int at = 5; at < 100; at += 5)
    panel.guides.push_back({Stroke::hairline, Palette::grey, {{1.0 * at, 0}, {1.0 * at, 10}}});
  LabelPlacer{panel, time_axis(100), count_axis(10), 50, 12}.add("a long label", Palette::black,
                                                                 TextLabel::Style::plain, {{50, 5}});
  const TextLabel& label = panel.labels.at(0);
  CHECK(panel.guides.size() > 19);
  for (const Curve& guide : panel.guides)
    if (guide.points[0].x >= label.x && guide.points[0].x <= label.x + 2 * text_width(label.text))
      CHECK((guide.points[1].y < label.y || guide.points[0].y > label.y));
}

TEST_CASE("labels of the same point do not cover each other or the line", "[plot]") {
  for (const double width : {20.0, 70.0}) {
    Panel panel{.curves = {{Stroke::medium, Hue::latency, {{0, 5}, {100, 5}}}}};
    LabelPlacer placer{panel, time_axis(100), count_axis(10), width, 12};
    for (int i = 0; i < 6; ++i)
      placer.add("variant " + std::to_string(i), Palette::black, TextLabel::Style::plain, {{50, 5}});
    const double line = count_axis(10).high / 12;
    CHECK(panel.labels.size() == 6);
    check_no_overlap(panel.labels, 100 / width, line);
    for (const TextLabel& label : panel.labels) CHECK(std::abs(label.y - 5) >= line / 2);
  }
}

}  // namespace kafkasim::sim::chart_test
