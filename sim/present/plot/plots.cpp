#include "sim/present/plot/plots.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <set>

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxProducers = 4;  // in a panel; the first ones in the file are shown
constexpr std::size_t kMaxCurves = 7;

// Returns the clients whose columns have this ending, such as "checkout" for "checkout p99_ms".
std::vector<std::string> clients_with_column(const Csv& series, std::string_view ending) {
  std::vector<std::string> names;
  for (const std::string& column : series.names)
    if (column.ends_with(ending)) names.push_back(column.substr(0, column.size() - ending.size()));
  return names;
}

Curve curve(const Csv& series, const std::string& name, int kind, int colour, double factor = 1) {
  Curve result{kind, colour, {}};
  const std::size_t column = series.column(name);
  for (std::size_t row = 0; row < series.rows.size(); ++row)
    result.points.push_back({series.number(row, 0), series.number(row, column) * factor});
  return result;
}

// Returns the highest value of the curves, ignoring NaN.
double highest(const std::vector<Curve>& curves) {
  double maximum = 0;
  for (const Curve& line : curves)
    for (const Curve::Point& point : line.points) maximum = std::max(maximum, std::isnan(point.y) ? 0 : point.y);
  return maximum;
}

void add_legend(Chart& chart, const LegendEntry& entry) {
  const bool known = std::any_of(chart.legend.begin(), chart.legend.end(),
                                 [&](const LegendEntry& other) { return other.text == entry.text; });
  if (!known) chart.legend.push_back(entry);
}

std::string subset_remark(std::size_t shown, std::size_t total, const char* noun) {
  return shown == total ? "" : "the first " + std::to_string(shown) + " of " + std::to_string(total) + " " + noun;
}

}  // namespace

int palette_colour(std::size_t i) { return static_cast<int>(i % kMaxCurves) + 1; }

std::string heading_of(const std::vector<RunData>& runs) {
  const RunData& first = runs.front();
  if (runs.size() == 1) return first.scenario + (first.variant.empty() ? "" : " [" + first.variant + "]");
  const bool same_scenario =
      std::all_of(runs.begin(), runs.end(), [&](const RunData& run) { return run.scenario == first.scenario; });
  return same_scenario ? first.scenario : std::to_string(runs.size()) + " runs side by side";
}

std::string name_of(const std::vector<RunData>& runs, const RunData& run) {
  if (runs.size() == 1) return "";
  std::set<std::string> scenarios, variants;
  for (const RunData& other : runs) {
    scenarios.insert(other.scenario);
    variants.insert(other.variant);
  }
  // Prefers the variant's or the scenario's name if it is unique.
  if (scenarios.size() == 1 && variants.size() == runs.size()) return run.variant;
  if (scenarios.size() == runs.size()) return run.scenario;
  return run.folder;
}

Chart time_chart(const std::vector<RunData>& runs) {
  Chart chart;
  chart.heading = heading_of(runs);
  chart.x_label = "simulated time";
  double last = 0;
  for (const RunData& run : runs) {
    last = std::max(last, run.last);
    Panel panel;
    panel.title = name_of(runs, run);
    panel.marks = run.marks;
    chart.panels.push_back(std::move(panel));
  }
  chart.x = time_axis(last);
  return chart;
}

void add_latency(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart = time_chart(runs);
  chart.y_label = "produce latency";
  double low = std::numeric_limits<double>::infinity(), high = 0;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].latency;
    const std::vector<std::string> producers = clients_with_column(series, " p99_ms");
    const std::size_t shown = std::min(producers.size(), kMaxProducers);
    if (shown < producers.size()) chart.remark = subset_remark(shown, producers.size(), "producers");
    const bool single_producer = producers.size() == 1;
    Panel& panel = chart.panels[r];
    for (std::size_t p = 0; p < shown; ++p) {
      const std::string& name = producers[p];
      const int colour = single_producer ? Palette::blue : palette_colour(p);
      const Curve maximum = curve(series, name + " max_ms", 3, single_producer ? Palette::vermilion : colour, 1e-3);
      const Curve p99 = curve(series, name + " p99_ms", 2, colour, 1e-3);
      const Curve median = curve(series, name + " p50_ms", 1, single_producer ? Palette::sky : colour, 1e-3);
      for (std::size_t i = 0; i < maximum.points.size(); ++i) {
        if (std::isnan(maximum.points[i].y)) continue;
        panel.bars.push_back({maximum.points[i].x, p99.points[i].y, maximum.points[i].y,
                              single_producer ? Palette::pale_vermilion : colour});
        if (median.points[i].y > 0) low = std::min(low, median.points[i].y);
      }
      high = std::max(high, highest({maximum}));
      const std::string prefix = single_producer ? "" : name + " ";
      if (single_producer) {
        panel.curves.push_back(median);
        add_legend(chart, {1, Palette::sky, prefix + "median"});
      }
      panel.curves.push_back(p99);
      panel.curves.push_back(maximum);
      add_legend(chart, {2, colour, prefix + "p99"});
      add_legend(chart, {3, single_producer ? Palette::vermilion : colour, prefix + "max"});
    }
  }
  if (high == 0) return;  // nothing was acknowledged
  chart.y = latency_axis(std::min(low, high), high);
  plots.push_back({"latency", lay_out(chart)});
}

void add_lag(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart = time_chart(runs);
  chart.y_label = "consumer lag in records";
  double high = 0;
  bool any = false;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].lag;
    std::vector<std::string> groups, partitions;
    for (std::size_t i = 1; i < series.names.size(); ++i)
      (series.names[i].find(' ') == std::string::npos ? groups : partitions).push_back(series.names[i]);
    any = any || !groups.empty();
    Panel& panel = chart.panels[r];
    const std::size_t shown = std::min(groups.size(), kMaxCurves);
    if (shown < groups.size()) chart.remark = subset_remark(shown, groups.size(), "groups");
    // Draws the partitions behind the total of their group, if there are enough colours.
    if (partitions.size() > groups.size() && groups.size() + partitions.size() <= kMaxCurves)
      for (std::size_t i = 0; i < partitions.size(); ++i) {
        const int colour = palette_colour(groups.size() + i);
        panel.curves.push_back(curve(series, partitions[i], 2, colour));
        add_legend(chart, {2, colour, partitions[i]});
      }
    for (std::size_t i = 0; i < shown; ++i) {
      panel.curves.push_back(curve(series, groups[i], 1, palette_colour(i)));
      add_legend(chart, {1, palette_colour(i), groups[i]});
    }
    high = std::max(high, highest(panel.curves));
  }
  if (!any) return;
  chart.y = count_axis(high);
  plots.push_back({"lag", lay_out(chart)});
}

void add_throughput(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart = time_chart(runs);
  chart.y_label = "records per second";
  std::vector<double> values;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].throughput;
    Panel& panel = chart.panels[r];
    std::vector<std::string> sent = clients_with_column(series, " sent"),
                             others = clients_with_column(series, " acked");
    for (std::string& name : others) name += " acked";
    for (const std::string& name : clients_with_column(series, " delivered")) others.push_back(name + " delivered");
    const std::size_t shown = std::min(others.size(), kMaxCurves);
    if (shown < others.size()) chart.remark = subset_remark(shown, others.size(), "curves");
    sent.resize(std::min(sent.size(), kMaxProducers));
    for (const std::string& name : sent) {
      panel.curves.push_back(curve(series, name + " sent", 1, Palette::grey));
      add_legend(chart, {1, Palette::grey, sent.size() == 1 ? name + " sent" : "sent"});
    }
    for (std::size_t i = 0; i < shown; ++i) {
      panel.curves.push_back(curve(series, others[i], 2, palette_colour(i)));
      add_legend(chart, {2, palette_colour(i), others[i]});
    }
    for (const Curve& line : panel.curves)
      for (const Curve::Point& point : line.points)
        if (point.y > 0) values.push_back(point.y);
  }
  if (values.empty()) return;
  // Typical values determine the height, so that a burst after an outage does not flatten the curves.
  std::sort(values.begin(), values.end());
  const double limit = values[values.size() * 3 / 4] * 2.5, maximum = values.back();
  if (maximum > limit) chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "higher bursts are clipped";
  chart.y = count_axis(std::min(limit, maximum));
  plots.push_back({"throughput", lay_out(chart)});
}

std::vector<Plot> plots_of(const std::vector<RunData>& runs) {
  std::vector<Plot> plots;
  for (const auto add : {add_latency, add_percentiles, add_latency_breakdown, add_lag, add_throughput, add_availability,
                         add_recovery_breakdown})
    add(runs, plots);
  return plots;
}

}  // namespace kafkasim::sim
