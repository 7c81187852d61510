// The latency by send time and the waiting records, from a run to the panels. The producers send 100 records a second.
#include <cmath>

#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/chart/chart_builder.hpp"
#include "sim/present/plot/chart/line_shapes.hpp"
#include "sim/record/recorder/flow/coarse_histogram.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::flow_test {
namespace {

using Place = FlowData::Place;
using enum FlowData::Place;

std::vector<RunData> record(const std::string& config, const std::string& timeline, const char* seeds = "1..1",
                            const std::string& key = "key: uniform(100), ") {
  const testing::Scratch folder;
  const std::string scenario = R"(
name: flow
start: warm
duration: 30s
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]] } }
consumers: { g: { topics: [t], config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000 } } }
producers: { p: { topic: t, rate: 100/s, )" +
                               key + "config: { " + config + " } } }\ntimeline: [" + timeline + "]\n";
  const auto run = testing::run_cli({"run", folder.write(scenario), "--seeds", seeds, "--out", folder.path("out")});
  INFO(run.err);
  REQUIRE(run.code == 0);
  std::vector<RunData> runs;
  for (const std::string& name : run_folders(folder.path("out"))) runs.push_back(read_run(folder.path("out"), name));
  return runs;
}

const FlowData& group_of(const RunData& run) { return run.flows.at(run.flows.at(0).is_group ? 0 : 1); }

double latency_at(const RunData& run, double sent) {
  return highest(group_of(run).latency_line(FlowData::maximum, sent, sent + 0.02));
}

double waiting_at(const RunData& run, Place place, double time) {
  return std::round(group_of(run).waiting_line(place, time, HUGE_VAL).at(0).y);
}

// The first send time and the last one.
Mark period_of(const RunData& run, const std::string& kind) {
  for (const FlowData::Outcome& outcome : group_of(run).outcomes)
    if (outcome.kind == kind) return {outcome.times.front().begin, outcome.times.back().end, false, outcome.label};
  return {};
}

}  // namespace

TEST_CASE("a coarse histogram has each rank of a run within 2 %", "[flow]") {
  for (const Duration spacing : {Duration{}, Duration{7us}, Duration{3ms}, Duration{1s}}) {
    CoarseHistogram histogram, rest;
    histogram.add_run(1ms + 999 * spacing, spacing, 400);
    rest.add_run(1ms + 599 * spacing, spacing, 600);
    histogram.merge(rest);
    CHECK(histogram.at_rank(1000) == 1ms + 999 * spacing);
    for (int rank = 1; rank < 1000; rank += 37)
      CHECK(std::chrono::abs(histogram.at_rank(rank) - (1ms + (rank - 1) * spacing)) * 50 <= histogram.at_rank(rank));
  }
}

TEST_CASE("recurring bursts are averaged, and a longer pause remains", "[flow]") {
  Points rates;  // 500 records in each tenth sample, but for a pause from sample 100 to 200
  for (int i = 0; i < 300; ++i) rates.push_back({i + 1.0, i % 10 == 0 && i / 100 != 1 ? 500.0 : 0});
  const Points averaged = without_bursts(rates, true);
  for (std::size_t i = 0; i < averaged.size(); ++i) CHECK(averaged[i].y == (i / 100 == 1 ? 0 : 50));
  CHECK(highest(without_bursts(rates, false)) == 500);  // a producer's pauses of 10 s
}

TEST_CASE("a record that is sent during a freeze waits in the producer until its end", "[flow]") {
  const RunData run = record("acks: all", "{ at: 10s, freeze: broker 3, for: 5s }").at(0);
  CHECK(latency_at(run, 9.9) < 0.02);
  for (const double sent : {10.1, 12.0, 14.0}) {
    CHECK(latency_at(run, sent) == Approx(15 - sent).margin(0.4));
    CHECK(waiting_at(run, in_producer, sent) == Approx(100 * (sent - 10)).margin(3));
    CHECK(waiting_at(run, in_log, sent) < 20);  // the first requests of the freeze are in the leaders' logs
  }
  CHECK(run.traffic_end == Approx(30).margin(0.011));
}

TEST_CASE("the records for a dead consumer never arrive, and a partial consumer lag is a gap", "[flow]") {
  std::vector<RunData> runs = record("acks: all", "{ at: 4s, crash: g }, { at: 10s, crash: broker 2 }");
  CHECK(latency_at(runs[0], 5) == HUGE_VAL);
  CHECK(waiting_at(runs[0], in_log, 29) == Approx(2500).margin(3));  // without those that are processed and uncommitted
  for (const bool has_flows : {true, false}) {                       // as a result of an earlier release
    if (!has_flows) runs[0].flows.clear();
    double highest_lag = 0;
    for (const Curve::Point& point : runs[0].points(&RunData::committed_lag, "g")) {
      if (point.x > 10 && point.x < 16) CHECK(std::isnan(point.y));
      if (point.x > 4.1) CHECK_FALSE(point.y < highest_lag - 1);
      if (point.x > 4.1) highest_lag = std::fmax(highest_lag, point.y);
    }
    CHECK(highest_lag > 2500);
  }
}

TEST_CASE("a redelivered record keeps the latency of its first delivery", "[flow]") {
  const RunData run = record("acks: all", "{ at: 10s, crash: g, for: 1s }").at(0);
  const double redelivered = number_of(run.result["delivery"]["g"]["redelivered"]);
  REQUIRE(redelivered > 0);
  CHECK(period_of(run, "redelivered").begin == Approx(10 - redelivered / 100).margin(0.1));
  CHECK(latency_at(run, 9.9) < 0.02);
  CHECK(latency_at(run, 10.1) > 5);
}

TEST_CASE("lost records count from their acknowledgement, and stay in the picture", "[flow]") {
  const RunData run =
      record("acks: 1", "{ at: 8s, cut: broker 1, from: [broker 2, broker 3] }, { at: 10s, crash: broker 1 }").at(0);
  CHECK(period_of(run, "lost").begin == Approx(8).margin(0.1));
  CHECK(period_of(run, "lost").end == Approx(10).margin(0.1));
  CHECK_THAT(period_of(run, "lost").label, Catch::Contains(run.result["records"]["p"]["lost"].text()));
}

TEST_CASE("the time in a blocked send() is marked, and so are the records that fail there", "[flow]") {
  const RunData run =
      record("buffer.memory: 65536, max.block.ms: 1000", "{ at: 10s, freeze: broker 3, for: 5s }").at(0);
  CHECK(period_of(run, "blocked").begin > 10);
  // The records that were due meanwhile fill the buffer again after the freeze.
  CHECK(period_of(run, "blocked").end > 15);
  const double failed = highest(part_of_line(run.points(&RunData::records, "p failed"), 0, 14));
  CHECK(waiting_at(run, in_producer, 14) + failed == Approx(400).margin(3));
  CHECK(waiting_at(run, in_producer, period_of(run, "blocked").end + 0.2) <= 3);
  CHECK(period_of(run, "failed").begin == Approx(period_of(run, "blocked").begin).margin(0.1));
  CHECK_THAT(period_of(run, "failed").label, Catch::Contains(run.result["records"]["p"]["failed"].text()));
}

TEST_CASE("the age of an overdue record counts from its due time", "[flow]") {
  const RunData run = record("", "{ at: 10s, freeze: p, for: 5s }").at(0);
  for (const FlowData& flow : run.flows) CHECK(highest(flow.age) == Approx(5).margin(0.1));
}

TEST_CASE("the latency has dots only if slow and fast records alternate", "[flow][soak]") {
  struct Row {
    const char *key, *timeline;
    bool has_dots;
  };
  const char* const keyed = "key: uniform(100), ";
  for (const Row& row : {Row{"", "{ at: 2s, isolate: broker 1, except: clients, for: 26s }", true},
                         Row{keyed, "{ at: 10s, freeze: broker 3, for: 5s }", false},
                         Row{"", "{ every: 6s, freeze: broker 3, for: 3s }", false}}) {
    INFO(row.timeline);
    const std::vector<RunData> runs = record("acks: 1, batch.size: 8000", row.timeline, "1..1", row.key);
    const Chart chart = chart_of_plot(runs, {.plots = {"end-to-end"}}).value_or(Chart{});
    const std::vector<ChartLine>& lines = chart.rows.at(0).panels.at(0).lines;
    REQUIRE(lines.size() == 2);
    CHECK((lines[0].style == LineStyle::large_dots) == row.has_dots);
    CHECK(lines[0].style != lines[1].style);
    CHECK(lines[0].colour != lines[1].colour);
  }
}

TEST_CASE("the lag has the figure and the axis of the waiting records, and not of the commits", "[flow]") {
  const std::vector<RunData> runs = record("", "{ at: 10s, freeze: g/1, for: 1s }");
  REQUIRE(number_of(runs[0].result["committed_lag"]["g"]["peak"]) > 450);
  const Slide chart = slide_chart(runs, {.plots = {"lag"}});
  const FigureValue& stated = chart.panels.back().stated.at(0);
  CHECK(stated.figure == Figure::peak_lag);
  CHECK(std::to_string(stated.amount) == runs[0].result["lag"]["g"]["peak"].text());
  CHECK(stated.amount == Approx(100).margin(3));
  CHECK(chart.panels.back().y.value_or(Axis{}).high < 130);
  CHECK(chart.panels.back().areas.size() == 1);
}

TEST_CASE("a line of the lag has no records that wait in the producer", "[flow][soak]") {
  const std::vector<RunData> runs = record("acks: all", "{ at: 10s, freeze: broker 3, for: 5s }", "1..3");
  REQUIRE(waiting_at(runs[0], in_producer, 14) > 350);
  const Slide chart = slide_chart(runs, {.plots = {"lag"}});
  for (const Curve::Point& point : chart.panels.back().curves.front().points)
    if (point.x < 14.5) CHECK(point.y < 20);
}

TEST_CASE("a new coordinator that loads the offsets does not start a gap of its own", "[flow]") {
  const RunData run = record("", "{ at: 10s, crash: coordinator of g }").at(0);
  for (const Mark& gap : group_of(run).committed_lag_gaps) CHECK(gap.label != "no committed offset");
}

TEST_CASE("several seeds are aligned at their fault", "[flow][soak]") {
  const std::vector<RunData> runs = record("acks: all", "{ at: 5s..20s, freeze: broker 3, for: 4s }", "1..5");
  const double fault = runs[0].marks.at(0).begin;
  const Slide chart = slide_chart(runs, {.plots = {"end-to-end"}});
  const Points& median = chart.panels.back().curves.front().points;
  CHECK(highest(median) == Approx(4).margin(0.3));
  for (const Curve::Point& point : median)
    if (point.y > 1) CHECK(point.x == Approx(fault + 1.5).margin(2));
}

TEST_CASE("a gap in the committed lag has a band with its reason", "[flow]") {
  const Chart chart = chart_of_plot(record("acks: all", "{ at: 10s, crash: broker 2 }"), {.plots = {"committed_lag"}})
                          .value_or(Chart{});
  const ChartBand& band = chart.rows.at(0).panels.at(0).bands.at(0);
  CHECK_THAT(band.label, Catch::Contains("no leader"));
  CHECK(band.periods.at(0).begin == Approx(10).margin(0.1));
}

TEST_CASE("several seeds give one line, and a band that reaches the worst seed", "[flow][soak]") {
  const std::vector<RunData> runs = record("acks: all", "{ at: 10s, crash: broker 1 }", "1..3");
  double worst = 0, band = 0;
  for (const RunData& run : runs) worst = std::max(worst, highest(group_of(run).latency_line(FlowData::p99, 0, 30)));
  const Slide chart = slide_chart(runs, {.plots = {"end-to-end"}});
  CHECK(chart.columns == 1);
  for (const Area& area : chart.panels.back().areas) band = std::max(band, highest(area.corners));
  CHECK(band == worst);
  CHECK(highest(chart.panels.back().curves.front().points) < worst);
}

}  // namespace kafkasim::sim::flow_test
