// Latency by percentile, and the parts that the mean consists of.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>

#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/pictures.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostDistributions = 8, kMostBars = 20;

std::string with_run(const std::vector<RunData>& runs, const RunData& run, const std::string& what) {
  const std::string name = name_of(runs, run);
  return name.empty() ? what : what.empty() ? name : name + ": " + what;
}

// How bad it is for how many: ranks are 1 / (1 - percentile).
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

void add_percentiles(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart;
  chart.heading = heading_of(runs);
  chart.horizontal = "percentile";
  chart.vertical = "latency";
  Panel panel;
  double low = std::numeric_limits<double>::infinity(), high = 0, rank = 1;
  std::size_t all = 0;
  for (const RunData& run : runs) {
    const bool alone = std::count_if(run.distributions.begin(), run.distributions.end(),
                                     [](const LatencyCurve& one) { return !one.end_to_end; }) == 1;
    for (const LatencyCurve& one : run.distributions) {
      if (++all > kMostDistributions) continue;
      Curve curve{one.end_to_end ? 2 : 1, 0, {}};
      curve.colour = static_cast<int>((all - 1) % 7) + 1;
      for (const LatencyCurve::Point& point : one.points) {
        if (point.seconds <= 0) continue;
        curve.points.push_back({point.rank, point.seconds});
        low = std::min(low, point.seconds);
        high = std::max(high, point.seconds);
        rank = std::max(rank, point.rank);
      }
      if (curve.points.empty()) continue;
      const std::string what = one.end_to_end             ? one.who + " end to end"
                               : alone && runs.size() > 1 ? "acknowledged"
                                                          : one.who + " acknowledged";
      chart.legend.push_back({curve.kind, curve.colour, with_run(runs, run, what)});
      panel.curves.push_back(std::move(curve));
    }
  }
  if (panel.curves.empty()) return;
  if (all > kMostDistributions)
    chart.remark = "the first " + std::to_string(kMostDistributions) + " of " + std::to_string(all) + " curves";
  chart.panels.push_back(std::move(panel));
  chart.x = percentile_axis(rank);
  chart.y = latency_axis(low, high);
  pictures.push_back({"latency-cdf", lay_out(chart)});
}

void add_split(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  // By the names of latency/split.csv, in the order of a batch's way.
  constexpr std::size_t kParts = 7;
  const char* const words[kParts] = {"client queue", "retries and backoff", "network",  "broker queue",
                                     "append",       "replication",         "purgatory"};
  Chart chart;
  chart.heading = heading_of(runs);
  chart.horizontal = "mean produce latency";
  Panel panel;
  double longest = 0;
  std::size_t all = 0;
  for (const RunData& run : runs) {
    const Csv& split = run.split;
    const std::size_t who = split.column("producer"), mean = split.column("mean_ms"), count = split.column("records");
    for (std::size_t row = 0; row + kParts <= split.rows.size(); row += kParts) {
      if (split.number(row, count) == 0 || ++all > kMostBars) continue;
      const double top = 2.0 * static_cast<double>(panel.rows.size());
      double sum = 0;
      for (std::size_t part = 0; part < kParts; ++part) {
        const double length = split.number(row + part, mean) / 1000;
        if (!(length > 0)) continue;
        panel.boxes.push_back({sum, sum + length, top + 1.7, top + 0.3, static_cast<int>(part) + 1});
        sum += length;
      }
      panel.words.push_back({sum, top + 1, " " + short_seconds(sum)});
      const bool alone = runs.size() > 1 && split.rows.size() == kParts;
      panel.rows.push_back({top + 1, with_run(runs, run, alone ? "" : split.text(row, who))});
      longest = std::max(longest, sum);
    }
  }
  if (longest == 0) return;
  if (all > kMostBars)
    chart.remark = "the first " + std::to_string(kMostBars) + " of " + std::to_string(all) + " producers";
  panel.height = 2.0 * static_cast<double>(panel.rows.size());
  chart.panels.push_back(std::move(panel));
  chart.x = duration_axis(longest);
  for (std::size_t part = 0; part < kParts; ++part)
    chart.legend.push_back({1, static_cast<int>(part) + 1, words[part]});
  pictures.push_back({"latency-split", lay_out(chart)});
}

}  // namespace kafkasim::sim
