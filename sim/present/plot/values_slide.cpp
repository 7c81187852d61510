// Slides without a time axis: measured values as bars and boxes.
#include <algorithm>
#include <cmath>

#include "sim/common/util/strings.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/present/plot/value_rows.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxMetrics = 4, kMaxValueRows = 8, kMaxRunsInColumns = 4;

// Metrics of one unit share a scale, unless that would make the bars of this one too short to compare.
void add_bars(const ComparedMetric& metric, const std::vector<ComparedMetric>& metrics, Panel& panel) {
  constexpr double kMaxScaleRatio = 30;
  constexpr double kMinLabelPitch = 1.15, kMaxThickness = 7;  // lines of text
  const double pitch = panel.height / static_cast<double>(metric.values.size());
  const double half = std::min(0.7 * pitch, kMaxThickness) / 2;
  double high = 0;
  for (const ComparedMetric& other : metrics)
    if (other.unit == metric.unit && highest_number(other.values) <= kMaxScaleRatio * highest_number(metric.values))
      high = std::max(high, highest_number(other.values));
  for (std::size_t r = 0; r < metric.values.size(); ++r) {
    const double value = metric.values[r], length = std::fmax(value, 0);
    const double y = panel.rows[r].at = pitch * (static_cast<double>(r) + 0.5);
    if (length > 0) panel.boxes.push_back({0, length, y + half, y - half, metric.colour});
    if (pitch >= kMinLabelPitch) panel.labels.push_back({length, y, " " + value_text(value, metric.unit)});
  }
  if (pitch >= kMinLabelPitch) state_metric(metric, panel);
  panel.x = metric.unit == "s" ? duration_axis(high * 1.25) : count_axis(high * 1.35);
  if (metric.unit == "B") panel.x->ticks = {{0, "0"}};  // the bars have their sizes in larger units
}

// With very many runs, only some rows have labels.
Slide bars(const std::vector<RunData>& runs, const std::vector<ComparedMetric>& metrics, Slide chart) {
  chart.columns = metrics.size();
  double title = 0;
  for (const ComparedMetric& metric : metrics) title = std::max(title, text_width(metric.label));
  // The titles need about this many ems at zoom 1.
  chart.zoom *=
      std::clamp(50 / (title * 1.15 * static_cast<double>(metrics.size()) + 1), 0.8, runs.size() > 6 ? 1 : 1.25);
  for (const ComparedMetric& metric : metrics) {
    Panel& panel = chart.panels.emplace_back();
    panel.title = metric.label;
    for (const RunData& run : runs) panel.rows.push_back({0, name_of(runs, run)});
    panel.height = 1;
    panel.x = count_axis(1);
  }
  const double height = std::max(3.0, 0.999 + spare_lines(chart));
  for (std::size_t i = 0; i < metrics.size(); ++i) {
    chart.panels[i].height = height;
    add_bars(metrics[i], metrics, chart.panels[i]);
  }
  return chart;
}

bool is_same_in_all_runs(const ValueRow& row) {
  return row.lists.empty() ? std::equal(row.numbers.begin() + 1, row.numbers.end(), row.numbers.begin())
                           : std::equal(row.lists.begin() + 1, row.lists.end(), row.lists.begin());
}

}  // namespace

std::optional<Slide> bars_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<ComparedMetric> metrics = compared_metrics(runs);
  if (metrics.empty()) return std::nullopt;
  if (metrics.front().differs) std::erase_if(metrics, [](const ComparedMetric& metric) { return !metric.differs; });
  Slide chart = empty_slide(runs, options);
  // The lines of `show` say what the scenario is about.
  if (std::ranges::any_of(metrics, [](const ComparedMetric& metric) { return metric.shown; })) {
    std::erase_if(metrics, [](const ComparedMetric& metric) { return !metric.shown; });
    leave_out(kMaxMetrics, metrics.size(), "", "values", nullptr, chart);
    std::vector<ComparedMetric> drawn;
    for (const std::size_t i : drawn_metrics(metrics, kMaxMetrics)) drawn.push_back(metrics[i]);
    metrics = std::move(drawn);
  }
  metrics.resize(std::min(metrics.size(), kMaxMetrics));
  return bars(runs, metrics, std::move(chart));
}

std::optional<Slide> values_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  if (runs.size() > kMaxRunsInColumns) return bars_slide(runs, options);
  const std::vector<ValueRow> lines = value_rows(runs);
  if (lines.empty()) return std::nullopt;
  Slide chart = empty_slide(runs, options);
  std::vector<ComparedMetric> metrics;
  for (const ValueRow& line : lines) metrics.emplace_back(shown_metric(runs, line.label)).unit = line.unit;
  std::vector<ValueRow> rows;
  Panel values;
  for (const std::size_t i : drawn_metrics(metrics, kMaxValueRows)) {
    rows.emplace_back(lines[i]).colour = metrics[i].colour;
    state_metric(metrics[i], values);
  }
  leave_out(rows.size(), lines.size(), "", "values", nullptr, chart);
  double label = 0;
  for (const ValueRow& row : rows) label = std::max(label, text_width(row.words));
  if (runs.size() > 1 && rows.size() == 1 && label < 50 && rows.front().lists.empty())
    return bars(runs, metrics, std::move(chart));
  std::vector<std::pair<std::string, std::string>> headers;
  for (const RunData& run : runs) {
    const std::string settings = run.presentation["variant_settings"].string();
    if (runs.size() == 1) break;
    const bool is_release = settings.starts_with("kafka=") && !settings.contains(',') &&
                            name_of(runs, run) == run.variant && run.variant.starts_with("kafka-");
    headers.emplace_back(is_release ? "Kafka " + settings.substr(6) : name_of(runs, run), is_release ? "" : settings);
  }
  if (runs.size() > 1 && std::ranges::all_of(rows, is_same_in_all_runs)) {
    std::vector<std::string> names;
    for (const auto& header : headers) names.push_back(header.first);
    headers = {{"same in all variants: " + joined(names, ", "), ""}};
  }
  if (headers.size() <= 3) chart.zoom *= rows.size() <= 4 && headers.size() <= 2 ? 1.3 : 1.12;
  const auto drawn = [&](double pitch) {
    Slide filled = chart;
    add_value_rows(rows, filled, pitch, headers);
    filled.panels.back().stated = values.stated;
    return filled;
  };
  return drawn(std::clamp(1.999 + spare_lines(drawn(2)) / static_cast<double>(rows.size()), 2.0, 24.0));
}

}  // namespace kafkasim::sim
