// No picture shows an outage as health, or leaves out the worst client.
#include <algorithm>

#include "sim/common/util/files.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "sim/present/plot/slide.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::visible_outages_test {
namespace {

const std::string kPartition =
    "name: s\nduration: 30s\ntopics: { t: { assignment: [[1, 2, 3]], config: { flush.messages: 1 } } }\n";
const std::string kProducer = "producers:\n  p: { topic: t, rate: 20/s }\n";

Slide drawn_plot(const std::string& scenario, const std::string& plot) {
  const testing::Scratch folder;
  const testing::CliResult result = testing::run_cli({"run", folder.write(scenario), "--out", folder.path("out")});
  INFO(result.err);
  REQUIRE(result.code == 0);
  return slide_chart({read_run(folder.path("out"), "")}, {.plots = {plot}});
}

// The visible colour of the wide strip of the first partition.
int colour_at(const Slide& chart, double time) {
  int colour = 0;
  for (const Box& box : chart.panels.back().boxes)
    if (box.top < 1 && box.left <= time && time < box.right) colour = box.colour;
  return colour;
}

}  // namespace

TEST_CASE("availability shows a write outage although all replicas are in the ISR", "[plot][soak]") {
  for (const char* other : {"", "  q: { topic: t, rate: 20/s, config: { acks: 1 } }\n"})
    for (const char* fault : {"cut: broker 1, from: [broker 2, broker 3]", "cut: p, from: [broker 1]",
                              "freeze: broker 2", "slow_disk: broker 1, fsync: 5s"}) {
      INFO(other << fault);
      const Slide chart =
          drawn_plot(kPartition + kProducer + other + "timeline: [{ at: 5s, for: 5s, " + fault + " }]", "availability");
      // A leader that no client reaches is unavailable.
      const int outage = *other == 0 && std::string{fault}.starts_with("cut: p") ? Hue::unavailable : Hue::write_outage;
      CHECK(colour_at(chart, 4) == Hue::in_sync);
      CHECK(colour_at(chart, 5.5) == outage);
      CHECK(colour_at(chart, 9.5) == outage);
      CHECK(colour_at(chart, chart.x.high * 0.99) == Hue::in_sync);
    }
}

TEST_CASE("the worst partition, producer and group stay in the picture", "[plot][soak]") {
  std::string scenario = R"(name: s
duration: 20s
topics: { a: { partitions: 30 }, last: {} }
consumers:
  busy: { topics: [a], members: 8 }
  crashing: { topics: [a, last], members: 2, config: { session.timeout.ms: 6000 } }
timeline: [{ at: 5s, cut: slow, from: [broker 1, broker 2, broker 3], for: 5s }, { at: 10s, crash: crashing/1 }]
producers:
)";
  for (int i = 0; i < 16; ++i) scenario += "  p" + std::to_string(i) + ": { topic: a, rate: 1/s }\n";
  scenario += "  slow: { topic: last, rate: 5/s }\n";
  CHECK(drawn_plot(scenario, "availability").panels.back().rows.back().label == "last-0");
  CHECK(drawn_plot(scenario, "latency-split").panels.back().rows.back().label == "slow");
  const std::vector<TextLabel> labels = drawn_plot(scenario, "ownership").panels.at(1).labels;
  CHECK(std::ranges::any_of(labels, [](const TextLabel& label) { return label.text == "crashing"; }));
}

TEST_CASE("a worse client replaces a better one among the drawn values", "[plot]") {
  std::vector<ComparedMetric> metrics;
  for (const char* line : {"acked(a)", "lost(a)", "lost(b)", "acked(b)", "lost(c)"})
    metrics.push_back({line, "", {static_cast<double>(metrics.size())}, true, true, line, metric_colour(line)});
  CHECK(drawn_metrics(metrics, 3) == std::vector<std::size_t>{0, 2, 4});
  CHECK(metric_colour("max(lag(g))") == Hue::in_log);
  CHECK(metric_colour("lost(p) + failed(p)") == Hue::neutral);
}

TEST_CASE("a statistic under --metric is marked as cumulative", "[plot][soak]") {
  const testing::Scratch folder;
  const std::string file = folder.write(kPartition + kProducer), picture = folder.path("a.svg");
  for (const bool is_statistic : {true, false}) {
    const testing::CliResult result = testing::run_cli(
        {"plot", file, "--metric", is_statistic ? "latency(p, p99)" : "count(isr(t-0))", "-o", picture});
    if (result.err.contains("gnuplot is not installed")) return;
    CHECK((read_file(picture).contains("since the start")) == is_statistic);
    CHECK((result.err.contains("--plot latency")) == is_statistic);
  }
}

TEST_CASE("the key plots accepts metrics", "[plot]") {
  const testing::Scratch folder;
  const std::string scenario = kPartition + kProducer, result = folder.path("result");
  const std::string file = folder.write(scenario + "plots: ['first: leads(broker 1)', leads(broker 2), lost(p)]\n");
  testing::run_cli({"run", file, "--out", result});
  const std::vector<PlotRow> rows = rows_of(kMetricPlots, {read_run(result, "")}, {});
  REQUIRE(rows.size() == 2);
  REQUIRE(rows[0].lines.size() == 2);
  CHECK(rows[0].lines[0].quantity == "first");

  const std::string line = ":" + std::to_string(std::ranges::count(scenario, '\n') + 1) + ":";
  for (const char* plots : {"plots: [isr(t-0)]\n", "plots: [lag(nobody)]\n", "plots: [lost(p), lost(p)]\n"})
    CHECK(testing::run_cli({"check", folder.write(scenario + plots)}).err.contains(line));
}

}  // namespace kafkasim::sim::visible_outages_test
