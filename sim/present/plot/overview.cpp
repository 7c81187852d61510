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

// Replaces the first row with the events of each run.
void set_strips(const std::vector<RunData>& runs, std::optional<double> max_height, Chart& chart) {
  std::vector<Panel> strips = strips_of(runs, chart.x.high, label_width(chart), max_height);
  for (std::size_t r = 0; r < runs.size(); ++r) {
    chart.panels[r] = std::move(strips[r]);
    chart.panels[r].title = name_of(runs, runs[r]);
  }
}

Chart side_by_side(const std::vector<RunData>& runs, const std::vector<QuantityPlot>& quantities, Chart chart) {
  constexpr double kEventLines = 2.5;  // a second quantity must leave these for other lanes than the faults
  chart.x = time_chart(runs, "").x;
  chart.x_label = "simulated time";
  chart.columns = runs.size();
  if (const double active = last_activity(runs, quantities); active > 0 && active < chart.x.high / 2) {
    chart.remark = "unchanged until the end at " + short_seconds(chart.x.high);
    chart.x = time_axis(std::max(active * 1.3, chart.x.high / 20));
  }
  chart.panels.assign(runs.size(), empty_strip());
  set_strips(runs, quantities.empty() ? std::nullopt : std::optional{0.0}, chart);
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
    if (rows > 0 && runs.front().plots.empty() &&
        (spare_lines(complete) < kEventLines || spare_annotation_lines(complete, runs.size()) < kEventLines))
      break;
    chart = std::move(larger);
    ++rows;
  }
  add_value_rows(drawn, chart);
  for (Panel& panel : chart.panels)
    if (panel.notes.size() > 2 && spare_annotation_lines(chart, runs.size()) < 0) panel.notes.clear();
  const double free =
      std::min(spare_annotation_lines(chart, runs.size()), spare_lines(chart) - kMinValueLines * kValueLine - 1);
  if (rows > 0) set_strips(runs, chart.panels.front().height + free - 0.1, chart);
  // Without curves over time, the events need their own time axis.
  if (rows == 0 || (chart.panels[runs.size()].x && !chart.panels.front().bars.empty()))
    for (std::size_t r = 0; r < runs.size(); ++r) chart.panels[r].framed = true;
  const double free_lines = (spare_lines(chart) - 0.5) / kValueLine;
  add_values(values,
             rows == 0 ? free_lines
                       : std::min({kMaxValueLines, free_lines,
                                   std::max(kMinValueLines, free_lines / (drawn.empty() ? 2 : 4))}),
             chart);
  return chart;
}

}  // namespace

Chart overview_chart(const std::vector<RunData>& runs, const SlideOptions& options) {
  if (runs.size() > kMaxColumns) {
    if (std::optional<Chart> chart = bars_slide(runs, options)) return std::move(*chart);
    Chart chart = overview_chart({runs.begin(), runs.begin() + kMaxColumns}, options);
    chart.heading = empty_slide(runs, options).heading + " (" + subset_remark(kMaxColumns, runs.size(), "runs") + ")";
    return chart;
  }
  if (std::optional<Chart> chart = named_slide(runs, options)) return std::move(*chart);
  std::vector<QuantityPlot> quantities = relevant_quantities(runs);
  quantities.resize(std::min(quantities.size(), kMaxQuantities));
  if (quantities.empty())
    if (std::optional<Chart> chart = values_slide(runs, options)) return std::move(*chart);
  // The text shrinks only if the faults and one quantity do not fit otherwise.
  Chart frame = empty_slide(runs, options);
  const double smallest = frame.zoom * 0.6;
  frame.zoom *= runs.size() > 2 ? 0.8 : 0.89;
  for (;; frame.zoom *= 0.9)
    if (Chart chart = side_by_side(runs, quantities, frame);
        frame.zoom < smallest || (spare_lines(chart) >= 0 && spare_annotation_lines(chart, runs.size()) >= 0))
      return chart;
}

}  // namespace kafkasim::sim
