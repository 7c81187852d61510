#include "sim/present/plot/pictures.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <set>

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostProducers = 4;  // in a panel; the first of the file
constexpr std::size_t kMostCurves = 7;

// "checkout" for its column "checkout p99_ms".
std::vector<std::string> owners(const Csv& series, std::string_view ending) {
  std::vector<std::string> names;
  for (const std::string& column : series.names)
    if (column.ends_with(ending)) names.push_back(column.substr(0, column.size() - ending.size()));
  return names;
}

Curve curve(const Csv& series, const std::string& name, int kind, int colour, double factor = 1) {
  Curve made{kind, colour, {}};
  const std::size_t column = series.column(name);
  for (std::size_t row = 0; row < series.rows.size(); ++row)
    made.points.push_back({series.number(row, 0), series.number(row, column) * factor});
  return made;
}

// Highest value of some curves; NaN counts for nothing.
double highest(const std::vector<Curve>& curves) {
  double most = 0;
  for (const Curve& one : curves)
    for (const Curve::Point& point : one.points) most = std::max(most, std::isnan(point.y) ? 0 : point.y);
  return most;
}

void add_legend(Chart& chart, const LegendEntry& entry) {
  const bool known = std::any_of(chart.legend.begin(), chart.legend.end(),
                                 [&](const LegendEntry& other) { return other.text == entry.text; });
  if (!known) chart.legend.push_back(entry);
}

std::string some_of(std::size_t shown, std::size_t all, const char* what) {
  return shown == all ? "" : "the first " + std::to_string(shown) + " of " + std::to_string(all) + " " + what;
}

}  // namespace

int hue_of(std::size_t i) { return static_cast<int>(i % kMostCurves) + 1; }

std::string heading_of(const std::vector<RunData>& runs) {
  const RunData& first = runs.front();
  if (runs.size() == 1) return first.scenario + (first.variant.empty() ? "" : " [" + first.variant + "]");
  const bool one =
      std::all_of(runs.begin(), runs.end(), [&](const RunData& run) { return run.scenario == first.scenario; });
  return one ? first.scenario : std::to_string(runs.size()) + " runs side by side";
}

std::string name_of(const std::vector<RunData>& runs, const RunData& run) {
  if (runs.size() == 1) return "";
  std::set<std::string> scenarios, variants;
  for (const RunData& one : runs) {
    scenarios.insert(one.scenario);
    variants.insert(one.variant);
  }
  // The words of the scenario, where these are enough.
  if (scenarios.size() == 1 && variants.size() == runs.size()) return run.variant;
  if (scenarios.size() == runs.size()) return run.scenario;
  return run.folder;
}

Chart over_time(const std::vector<RunData>& runs) {
  Chart chart;
  chart.heading = heading_of(runs);
  chart.horizontal = "simulated time";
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

void add_latency(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart = over_time(runs);
  chart.vertical = "produce latency";
  double low = std::numeric_limits<double>::infinity(), high = 0;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].latency;
    const std::vector<std::string> producers = owners(series, " p99_ms");
    const std::size_t shown = std::min(producers.size(), kMostProducers);
    if (shown < producers.size()) chart.remark = some_of(shown, producers.size(), "producers");
    const bool alone = producers.size() == 1;
    Panel& panel = chart.panels[r];
    for (std::size_t p = 0; p < shown; ++p) {
      const std::string& name = producers[p];
      const int hue = alone ? Hue::blue : hue_of(p);
      const Curve worst = curve(series, name + " max_ms", 3, alone ? Hue::vermilion : hue, 1e-3);
      const Curve most = curve(series, name + " p99_ms", 2, hue, 1e-3);
      const Curve median = curve(series, name + " p50_ms", 1, alone ? Hue::sky : hue, 1e-3);
      for (std::size_t i = 0; i < worst.points.size(); ++i) {
        if (std::isnan(worst.points[i].y)) continue;
        panel.bars.push_back(
            {worst.points[i].x, most.points[i].y, worst.points[i].y, alone ? Hue::pale_vermilion : hue});
        if (median.points[i].y > 0) low = std::min(low, median.points[i].y);
      }
      high = std::max(high, highest({worst}));
      const std::string who = alone ? "" : name + " ";
      if (alone) {
        panel.curves.push_back(median);
        add_legend(chart, {1, Hue::sky, who + "median"});
      }
      panel.curves.push_back(most);
      panel.curves.push_back(worst);
      add_legend(chart, {2, hue, who + "p99"});
      add_legend(chart, {3, alone ? Hue::vermilion : hue, who + "max"});
    }
  }
  if (high == 0) return;  // nothing was acknowledged
  chart.y = latency_axis(std::min(low, high), high);
  pictures.push_back({"latency", lay_out(chart)});
}

void add_lag(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart = over_time(runs);
  chart.vertical = "consumer lag in records";
  double high = 0;
  bool any = false;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].lag;
    std::vector<std::string> groups, partitions;
    for (std::size_t i = 1; i < series.names.size(); ++i)
      (series.names[i].find(' ') == std::string::npos ? groups : partitions).push_back(series.names[i]);
    any = any || !groups.empty();
    Panel& panel = chart.panels[r];
    const std::size_t shown = std::min(groups.size(), kMostCurves);
    if (shown < groups.size()) chart.remark = some_of(shown, groups.size(), "groups");
    // The partitions behind their group's sum, while they can be told apart.
    if (partitions.size() > groups.size() && groups.size() + partitions.size() <= kMostCurves)
      for (std::size_t i = 0; i < partitions.size(); ++i) {
        const int hue = hue_of(groups.size() + i);
        panel.curves.push_back(curve(series, partitions[i], 2, hue));
        add_legend(chart, {2, hue, partitions[i]});
      }
    for (std::size_t i = 0; i < shown; ++i) {
      panel.curves.push_back(curve(series, groups[i], 1, hue_of(i)));
      add_legend(chart, {1, hue_of(i), groups[i]});
    }
    high = std::max(high, highest(panel.curves));
  }
  if (!any) return;
  chart.y = count_axis(high);
  pictures.push_back({"lag", lay_out(chart)});
}

void add_throughput(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart = over_time(runs);
  chart.vertical = "records per second";
  std::vector<double> values;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].throughput;
    Panel& panel = chart.panels[r];
    std::vector<std::string> sent = owners(series, " sent"), others = owners(series, " acked");
    for (std::string& name : others) name += " acked";
    for (const std::string& name : owners(series, " delivered")) others.push_back(name + " delivered");
    const std::size_t shown = std::min(others.size(), kMostCurves);
    if (shown < others.size()) chart.remark = some_of(shown, others.size(), "curves");
    sent.resize(std::min(sent.size(), kMostProducers));
    for (const std::string& name : sent) {
      panel.curves.push_back(curve(series, name + " sent", 1, Hue::grey));
      add_legend(chart, {1, Hue::grey, sent.size() == 1 ? name + " sent" : "sent"});
    }
    for (std::size_t i = 0; i < shown; ++i) {
      panel.curves.push_back(curve(series, others[i], 2, hue_of(i)));
      add_legend(chart, {2, hue_of(i), others[i]});
    }
    for (const Curve& one : panel.curves)
      for (const Curve::Point& point : one.points)
        if (point.y > 0) values.push_back(point.y);
  }
  if (values.empty()) return;
  // What is usual decides the height; what comes at once after a silence does not.
  std::sort(values.begin(), values.end());
  const double usual = values[values.size() * 3 / 4] * 2.5, most = values.back();
  if (most > usual) chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "higher bursts are clipped";
  chart.y = count_axis(std::min(usual, most));
  pictures.push_back({"throughput", lay_out(chart)});
}

std::vector<Picture> pictures_of(const std::vector<RunData>& runs) {
  std::vector<Picture> pictures;
  for (const auto add :
       {add_latency, add_percentiles, add_split, add_lag, add_throughput, add_availability, add_ways_back})
    add(runs, pictures);
  return pictures;
}

}  // namespace kafkasim::sim
