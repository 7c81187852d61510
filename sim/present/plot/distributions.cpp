// The plots of latency by percentile and of the breakdown of the mean produce latency.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>

#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/present/plot/quantity.hpp"
#include "sim/run/history/latency_split.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxDistributions = 7, kMaxBars = 24;
constexpr const char* kPartLabels[kLatencyParts] = {"client queue", "retries and backoff", "network",   "broker queue",
                                                    "append",       "replication",         "purgatory", "compression",
                                                    "throttled"};

// Adds the stacked bar of the rows from `first` to before `end`, and returns its length. The file has rows for
// compression and throttling only if they took time.
double add_latency_bar(Panel& panel, const Csv& split, std::size_t first, std::size_t end, double top) {
  double sum = 0;
  for (std::size_t row = first; row < end; ++row)
    for (std::size_t part = 0; part < kLatencyParts; ++part) {
      const double length = split.number(row, split.column("mean_ms")) / 1000;
      if (split.text(row, split.column("part")) != name(static_cast<LatencyPart>(part)) || !(length > 0)) continue;
      panel.boxes.push_back({sum, sum + length, top + 1.7, top + 0.3, static_cast<int>(part) + 1});
      sum += length;
    }
  panel.labels.push_back({sum, top + 1, " " + short_seconds(sum)});
  return sum;
}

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

}  // namespace

QuantityPlot percentiles(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"latency-cdf", "Latency by percentile", "latency"};
  double low = std::numeric_limits<double>::infinity(), high = 0, rank = 1;
  Colours colours = client_colours(runs);
  for (const RunData& run : runs) {
    Panel& panel = quantity.panels.emplace_back();
    for (const LatencyCurve& distribution : run.distributions) {
      if (panel.curves.size() == kMaxDistributions) {
        quantity.remark = subset_remark(kMaxDistributions, run.distributions.size(), "curves");
        break;
      }
      const std::string label = distribution.client + (distribution.end_to_end ? " end to end" : " acknowledged");
      Curve curve{distribution.end_to_end ? Stroke::dashed : Stroke::thick, colours.of(distribution.client), {}};
      for (const LatencyCurve::Point& point : distribution.points) {
        if (point.seconds <= 0) continue;
        curve.points.push_back({point.rank, point.seconds});
        low = std::min(low, point.seconds);
        high = std::max(high, point.seconds);
        rank = std::max(rank, point.rank);
      }
      add_curve(panel, std::move(curve), label);
    }
  }
  if (high == 0) return {};
  quantity.x = percentile_axis(rank);
  quantity.y = latency_axis(low, high);
  return quantity;
}

void add_percentiles(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  const QuantityPlot quantity = percentiles(runs);
  if (quantity.panels.empty()) return;
  Chart chart{quantity.title, "percentile", quantity.unit,   quantity.remark, {}, {},
              *quantity.x,    quantity.y,   heading_of(runs)};
  std::size_t curves = 0;
  for (const Panel& panel : quantity.panels) curves += panel.curves.size();
  // The runs share one panel if each curve can have its own colour.
  const bool shared = curves <= kMaxDistributions;
  chart.panels.resize(shared ? 1 : runs.size());
  for (std::size_t r = 0; r < runs.size(); ++r) {
    Panel& panel = chart.panels[shared ? 0 : r];
    if (!shared) panel.title = name_of(runs, runs[r]);
    for (std::size_t i = 0; i < quantity.panels[r].curves.size(); ++i) {
      Curve curve = quantity.panels[r].curves[i];
      std::string label = quantity.panels[r].legend[i].text;
      if (shared) curve.colour = palette_colour(panel.curves.size());
      add_curve(panel, std::move(curve), shared ? with_run_name(runs, runs[r], label) : label);
    }
  }
  chart.legend = take_legends(chart.panels);
  plots.push_back({quantity.name, lay_out(chart)});
}

void add_latency_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart;
  chart.heading = "Parts of the mean produce latency";
  chart.subheading = heading_of(runs);
  chart.x_label = "mean produce latency";
  Panel panel;
  double longest = 0;
  std::size_t total = 0;
  for (const RunData& run : runs) {
    const Csv& split = run.split;
    const std::size_t producer = split.column("producer"), count = split.column("records");
    for (std::size_t first = 0, end = 0; first < split.rows.size(); first = end) {
      while (end < split.rows.size() && split.text(end, producer) == split.text(first, producer)) ++end;
      if (split.number(first, count) == 0 || ++total > kMaxBars) continue;
      const double top = 2.0 * static_cast<double>(panel.rows.size());
      longest = std::max(longest, add_latency_bar(panel, split, first, end, top));
      const bool single_producer = runs.size() > 1 && end - first == split.rows.size();
      panel.rows.push_back({top + 1, with_run_name(runs, run, single_producer ? "" : split.text(first, producer))});
    }
  }
  if (longest == 0) return;
  if (total > kMaxBars)
    chart.remark = "the first " + std::to_string(kMaxBars) + " of " + std::to_string(total) + " producers";
  panel.height = 2.0 * static_cast<double>(panel.rows.size());
  chart.panels.push_back(std::move(panel));
  chart.x = duration_axis(longest);
  chart.legend = legend_of_parts(chart.panels.front(), kPartLabels);
  plots.push_back({"latency-split", lay_out(chart)});
}

}  // namespace kafkasim::sim
