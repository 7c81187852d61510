// The plots of latency by percentile and of the breakdown of the mean produce latency.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>

#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/plots.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxDistributions = 8, kMaxBars = 20;

std::string with_run_name(const std::vector<RunData>& runs, const RunData& run, const std::string& label) {
  const std::string name = name_of(runs, run);
  return name.empty() ? label : label.empty() ? name : name + ": " + label;
}

// The position of a percentile on this logarithmic axis is its rank: 1 / (1 - percentile).
Axis percentile_axis(double highest) {
  Axis axis{1, std::max(highest * 1.1, 20.0), true, {}};
  const std::pair<double, const char*> ticks[] = {{1, "0 %"},           {2, "50 %"},           {10, "90 %"},
                                                  {100, "99 %"},        {1000, "99.9 %"},      {10000, "99.99 %"},
                                                  {100000, "99.999 %"}, {1000000, "99.9999 %"}};
  for (const auto& [at, label] : ticks)
    if (at <= axis.high) axis.ticks.push_back({at, label});
  return axis;
}

std::string short_seconds(double seconds) { return short_duration(Duration{std::llround(seconds * 1e9)}); }

}  // namespace

void add_percentiles(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart;
  chart.heading = heading_of(runs);
  chart.x_label = "percentile";
  chart.y_label = "latency";
  Panel panel;
  double low = std::numeric_limits<double>::infinity(), high = 0, rank = 1;
  std::size_t total = 0;
  for (const RunData& run : runs) {
    const bool single_producer =
        std::count_if(run.distributions.begin(), run.distributions.end(),
                      [](const LatencyCurve& distribution) { return !distribution.end_to_end; }) == 1;
    for (const LatencyCurve& distribution : run.distributions) {
      if (++total > kMaxDistributions) continue;
      Curve curve{distribution.end_to_end ? 2 : 1, 0, {}};
      curve.colour = static_cast<int>((total - 1) % 7) + 1;
      for (const LatencyCurve::Point& point : distribution.points) {
        if (point.seconds <= 0) continue;
        curve.points.push_back({point.rank, point.seconds});
        low = std::min(low, point.seconds);
        high = std::max(high, point.seconds);
        rank = std::max(rank, point.rank);
      }
      if (curve.points.empty()) continue;
      const std::string label = distribution.end_to_end              ? distribution.client + " end to end"
                                : single_producer && runs.size() > 1 ? "acknowledged"
                                                                     : distribution.client + " acknowledged";
      chart.legend.push_back({curve.kind, curve.colour, with_run_name(runs, run, label)});
      panel.curves.push_back(std::move(curve));
    }
  }
  if (panel.curves.empty()) return;
  if (total > kMaxDistributions)
    chart.remark = "the first " + std::to_string(kMaxDistributions) + " of " + std::to_string(total) + " curves";
  chart.panels.push_back(std::move(panel));
  chart.x = percentile_axis(rank);
  chart.y = latency_axis(low, high);
  plots.push_back({"latency-cdf", lay_out(chart)});
}

void add_latency_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  // The labels of the rows of latency/split.csv, in the order in which a batch passes these stages.
  constexpr std::size_t kParts = 7;
  const char* const labels[kParts] = {"client queue", "retries and backoff", "network",  "broker queue",
                                      "append",       "replication",         "purgatory"};
  Chart chart;
  chart.heading = heading_of(runs);
  chart.x_label = "mean produce latency";
  Panel panel;
  double longest = 0;
  std::size_t total = 0;
  for (const RunData& run : runs) {
    const Csv& split = run.split;
    const std::size_t producer = split.column("producer"), mean = split.column("mean_ms"),
                      count = split.column("records");
    for (std::size_t row = 0; row + kParts <= split.rows.size(); row += kParts) {
      if (split.number(row, count) == 0 || ++total > kMaxBars) continue;
      const double top = 2.0 * static_cast<double>(panel.rows.size());
      double sum = 0;
      for (std::size_t part = 0; part < kParts; ++part) {
        const double length = split.number(row + part, mean) / 1000;
        if (!(length > 0)) continue;
        panel.boxes.push_back({sum, sum + length, top + 1.7, top + 0.3, static_cast<int>(part) + 1});
        sum += length;
      }
      panel.labels.push_back({sum, top + 1, " " + short_seconds(sum)});
      const bool single_producer = runs.size() > 1 && split.rows.size() == kParts;
      panel.rows.push_back({top + 1, with_run_name(runs, run, single_producer ? "" : split.text(row, producer))});
      longest = std::max(longest, sum);
    }
  }
  if (longest == 0) return;
  if (total > kMaxBars)
    chart.remark = "the first " + std::to_string(kMaxBars) + " of " + std::to_string(total) + " producers";
  panel.height = 2.0 * static_cast<double>(panel.rows.size());
  chart.panels.push_back(std::move(panel));
  chart.x = duration_axis(longest);
  for (std::size_t part = 0; part < kParts; ++part)
    chart.legend.push_back({1, static_cast<int>(part) + 1, labels[part]});
  plots.push_back({"latency-split", lay_out(chart)});
}

}  // namespace kafkasim::sim
