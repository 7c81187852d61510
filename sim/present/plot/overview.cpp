// The overview: one 16:9 slide for a whole result. A few runs stand side by side, with their events, the most relevant
// quantities and the measured values. Many runs are compared as bars.
#include <algorithm>
#include <cmath>

#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/present/plot/relevance.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/present/plot/value_rows.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxColumns = 4, kMaxQuantities = 2;
constexpr double kValueLine = 1.15;                       // height of a line of measured values
constexpr double kMinValueLines = 2, kMaxValueLines = 6;  // the minimum takes precedence over a second quantity
constexpr double kValueColumnWidth = 36;                  // ems

// Breaks each note after its commas so that it fits `width` ems.
void wrap_notes(Panel& panel, double width) {
  std::vector<std::string> lines;
  for (std::string note : panel.notes) {
    while (text_width(note) > width) {
      const std::size_t comma = note.rfind(", ", elide_end(note, width + 1).size() - 3);
      if (comma == std::string::npos) break;
      lines.push_back(note.substr(0, comma + 1));
      note.erase(0, comma + 2);
    }
    lines.push_back(note);
  }
  panel.notes = std::move(lines);
}

void add_quantity_row(QuantityPlot quantity, const std::vector<RunData>& runs, Chart& chart) {
  const std::vector<LegendEntry> legend = take_legends(quantity.panels);
  Panel& first = quantity.panels.front();
  first.legend = legend;
  first.caption = quantity.title + (quantity.remark.empty() ? "" : " (" + quantity.remark + ")");
  first.y_label = quantity.unit;
  if (quantity.x) first.x_label = "percentile";
  const double width = note_width(chart);
  for (std::size_t r = 0; r < runs.size(); ++r) {
    Panel& panel = quantity.panels[r];
    panel.x = quantity.x;
    panel.y = quantity.y;
    if (!quantity.x) panel.marks = runs[r].marks;
    wrap_notes(panel, width);
  }
  // The rows over time stay together, directly below the events.
  const auto place = quantity.x ? chart.panels.end()
                                : std::find_if(chart.panels.begin(), chart.panels.end(),
                                               [](const Panel& panel) { return panel.x.has_value(); });
  chart.panels.insert(place, quantity.panels.begin(), quantity.panels.end());
}

// Adds a row without a frame that lists at most `max_lines` lines of values for each run.
void add_values(const std::vector<std::vector<std::string>>& values, double max_lines, Chart& chart) {
  const double width = label_width(chart);
  const auto columns = static_cast<std::size_t>(std::max(1.0, width / kValueColumnWidth));
  const bool continued = !chart.panels.back().framed && chart.panels.back().x;  // it follows the drawn values
  std::size_t lines = 0;
  for (const std::vector<std::string>& of_run : values)
    lines = std::max(lines, (of_run.size() + columns - 1) / columns);
  lines = std::min(lines, static_cast<std::size_t>(std::max(0.0, max_lines)));
  if (lines == 0) return;
  for (const std::vector<std::string>& of_run : values) {
    Panel& panel = chart.panels.emplace_back();
    panel.framed = false;
    panel.x = Axis{0, static_cast<double>(columns), false, {}};
    panel.height = kValueLine * static_cast<double>(lines);
    panel.rows.push_back({kValueLine / 2, continued ? "also" : "measured"});
    for (std::size_t i = 0; i < std::min(of_run.size(), lines * columns); ++i) {
      const std::size_t column = i / lines, row = i % lines;
      panel.labels.push_back({static_cast<double>(column), kValueLine * (static_cast<double>(row) + 0.5),
                              elide_middle(of_run[i], width / static_cast<double>(columns))});
    }
  }
}

// Returns the last time at which a curve changes, or an event begins or ends before the end of its run.
double last_activity(const std::vector<RunData>& runs, const std::vector<QuantityPlot>& quantities) {
  double last = 0;
  for (const RunData& run : runs)
    for (const EventLane& lane : lanes_of(run))
      for (const LaneEvent& event : lane.events)
        last = std::max(last, event.end < run.last * 0.99 ? event.end : event.begin);
  for (const QuantityPlot& quantity : quantities)
    for (const Panel& panel : quantity.panels)
      for (const Curve& curve : panel.curves)
        for (std::size_t i = 0; !quantity.x && i < curve.points.size(); ++i)
          if (const Curve::Point& point = curve.points[i];
              !std::isnan(point.y) && (i == 0 || point.y != curve.points[i - 1].y))
            last = std::max(last, point.x);
  return last;
}

Chart side_by_side(const std::vector<RunData>& runs, double zoom) {
  std::vector<QuantityPlot> quantities = relevant_quantities(runs);
  quantities.resize(std::min(quantities.size(), kMaxQuantities));
  Chart chart = time_chart(runs, heading_of(runs));
  chart.subheading.clear();
  chart.columns = runs.size();
  chart.zoom = zoom;
  chart.slide = true;
  if (const double active = last_activity(runs, quantities); active > 0 && active < chart.x.high / 2) {
    chart.remark = "unchanged until the end at " + short_seconds(chart.x.high);
    chart.x = time_axis(std::max(active * 1.3, chart.x.high / 20));
  }
  chart.panels = {empty_strip()};
  chart.panels = strips_of(runs, chart.x.high, label_width(chart));
  for (std::size_t r = 0; r < runs.size(); ++r) chart.panels[r].title = name_of(runs, runs[r]);
  const std::vector<ValueRow> drawn = value_rows(runs);
  std::vector<std::vector<std::string>> values = measured_lines(runs);
  for (std::vector<std::string>& of_run : values)
    for (const ValueRow& row : drawn)
      std::erase_if(of_run, [&](const std::string& line) { return line.starts_with(row.label + ": "); });
  // The lines of `expect` are expressions, so they appear only if there is nothing else to show.
  for (std::size_t r = 0; r < runs.size() && !(quantities.empty() && drawn.empty()); ++r) {
    const std::vector<std::string> labels = runs[r].result["shown"].keys();
    std::erase_if(values[r], [&](const std::string& line) {
      return std::none_of(labels.begin(), labels.end(),
                          [&](const auto& label) { return line.starts_with(label + ": "); });
    });
  }
  std::size_t rows = 0;
  for (const QuantityPlot& quantity : quantities) {
    Chart larger = chart;
    add_quantity_row(quantity, runs, larger);
    Chart complete = larger;
    add_value_rows(drawn, complete);
    add_values(values, kMinValueLines, complete);
    if (rows > 0 && runs.front().plots.empty() && spare_lines(complete) < 0) break;
    chart = std::move(larger);
    ++rows;
  }
  // Without curves over time, the events need their own time axis.
  if (rows == 0 || (chart.panels[runs.size()].x && !chart.panels.front().bars.empty()))
    for (std::size_t r = 0; r < runs.size(); ++r) chart.panels[r].framed = true;
  add_value_rows(drawn, chart);
  const double free_lines = (spare_lines(chart) - 0.5) / kValueLine;
  add_values(values,
             rows == 0 ? free_lines
                       : std::min({kMaxValueLines, free_lines,
                                   std::max(kMinValueLines, free_lines / (drawn.empty() ? 2 : 4))}),
             chart);
  return chart;
}

// Each metric is a column, and each run a row. With very many runs, only some rows have labels.
Chart bars(const std::vector<RunData>& runs, std::vector<ComparedMetric> metrics) {
  constexpr double kBarsHeight = 35, kMaxPitch = 6, kMinLabelPitch = 1.15;  // lines of text
  if (metrics.front().differs) std::erase_if(metrics, [](const ComparedMetric& metric) { return !metric.differs; });
  metrics.resize(std::min(metrics.size(), kMaxColumns));
  Chart chart;
  chart.heading = heading_of(runs);
  chart.columns = metrics.size();
  chart.zoom = 0.8;
  chart.slide = true;
  const double pitch = std::min(kMaxPitch, kBarsHeight / static_cast<double>(runs.size()));
  std::vector<Tick> rows;
  for (const RunData& run : runs)
    rows.push_back({pitch * (static_cast<double>(rows.size()) + 0.5), name_of(runs, run)});
  for (const ComparedMetric& metric : metrics) {
    Panel& panel = chart.panels.emplace_back();
    panel.title = metric.label;
    panel.notes = {metric.unit == "s"    ? "time"
                   : metric.unit == "B"  ? "bytes"
                   : metric.unit.empty() ? "count"
                                         : metric.unit};
    panel.rows = rows;
    panel.height = pitch * static_cast<double>(runs.size());
    double high = 0;
    for (std::size_t r = 0; r < runs.size(); ++r) {
      const double value = metric.values[r], length = std::fmax(value, 0), y = rows[r].at;
      high = std::max(high, length);
      if (length > 0) panel.boxes.push_back({0, length, y + 0.35 * pitch, y - 0.35 * pitch, Palette::blue});
      if (pitch >= kMinLabelPitch) panel.labels.push_back({length, y, " " + value_text(value, metric.unit)});
    }
    panel.x = metric.unit == "s" ? duration_axis(high * 1.25) : count_axis(high * 1.35);
  }
  return chart;
}

}  // namespace

Chart overview_chart(const std::vector<RunData>& runs) {
  if (const std::vector<std::string>& plots = runs.front().plots; !plots.empty() && runs.size() <= kMaxColumns)
    if (std::optional<Chart> chart = whole_slide(plots.front(), runs, {})) return std::move(*chart);
  if (runs.size() > kMaxColumns) {
    if (std::vector<ComparedMetric> metrics = compared_metrics(runs); !metrics.empty())
      return bars(runs, std::move(metrics));
    Chart chart = overview_chart({runs.begin(), runs.begin() + kMaxColumns});
    chart.heading = heading_of(runs) + " (" + subset_remark(kMaxColumns, runs.size(), "runs") + ")";
    return chart;
  }
  // The text shrinks only if the events and one quantity do not fit otherwise.
  double zoom = runs.size() > 2 ? 0.72 : 0.8;
  Chart chart = side_by_side(runs, zoom);
  while (spare_lines(chart) < 0 && zoom > 0.5) chart = side_by_side(runs, zoom -= 0.08);
  return chart;
}

}  // namespace kafkasim::sim
