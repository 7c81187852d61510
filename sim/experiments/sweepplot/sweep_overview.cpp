#include "sim/experiments/sweepplot/sweep_overview.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/experiments/sweep/sweep_rows.hpp"
#include "sim/experiments/sweepplot/scales.hpp"
#include "sim/experiments/sweepplot/sweep_charts.hpp"
#include "sim/present/plot/draw/chart_slide.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostPanels = 4, kMostLabelledPoints = 4;

Figure figure_of(const SweepQuantity& quantity) {
  return quantity.metric.figure != Figure::none ? quantity.metric.figure
                                                : figure_of_expression(quantity.metric.expression);
}

// The lines of `show` say what the sweep is about. Harm to records follows, and then the waits of the short summary.
std::size_t importance_of(const SweepQuantity& quantity) {
  constexpr Figure kWaits[] = {Figure::pause,          Figure::outage,
                               Figure::at_risk,        Figure::max_time_to_processed,
                               Figure::peak_lag,       Figure::median_latency_before_fault,
                               Figure::median_latency, Figure::median_end_to_end};
  if (quantity.metric.figure == Figure::none) return 0;
  const FigureRow& row = row_of(quantity.metric.figure);
  if (row.harm < Harm::wait) return 1 + static_cast<std::size_t>(row.harm);
  return 4 + static_cast<std::size_t>(std::ranges::find(kWaits, row.figure) - std::begin(kWaits));
}

// Whether the second curve would only repeat the first one.
bool has_same_curve(const SweepQuantity& a, const SweepQuantity& b) {
  double highest = 0, difference = 0;
  for (std::size_t cell = 0; cell < a.cells.size(); ++cell) {
    const double own = a.cells[cell].value_or(CellEstimate{}).mean,
                 other = b.cells[cell].value_or(CellEstimate{}).mean;
    highest = std::max(highest, own);
    difference = std::max(difference, std::abs(own - other));
  }
  return a.metric.unit == b.metric.unit && difference <= highest / 8;
}

// A harm that only single seeds have.
bool has_only_zero_medians(const SweepQuantity& quantity) {
  for (const std::optional<CellEstimate>& cell : quantity.cells)
    if (cell && cell->median != 0) return false;
  return !quantity.is_failure_share();
}

std::vector<const SweepQuantity*> main_quantities(std::vector<const SweepQuantity*> quantities) {
  constexpr std::size_t kOtherFigure = 12;
  stable_order(quantities,
               [](const SweepQuantity* a, const SweepQuantity* b) { return importance_of(*a) < importance_of(*b); });
  std::vector<const SweepQuantity*> chosen;
  for (const SweepQuantity* quantity : quantities) {
    const bool is_minor = quantity->relative_range() <= 0.1 || quantity->metric.name.ends_with(kIncludingStartUp) ||
                          importance_of(*quantity) >= kOtherFigure || has_only_zero_medians(*quantity);
    bool is_needless = !chosen.empty() && is_minor;
    for (const SweepQuantity* other : chosen)
      is_needless = is_needless || (importance_of(*quantity) > 0 && has_same_curve(*other, *quantity));
    if (!is_needless && chosen.size() < kMostPanels) chosen.push_back(quantity);
  }
  return chosen;
}

// The label of the summary for what an expression measures, or "". A figure can stand for other statistics and related
// metrics too, which its label would misname.
std::string summary_label(const std::string& expression) {
  const Figure figure = figure_of_expression(expression);
  if (figure == Figure::none) return "";
  const FigureRow& row = row_of(figure);
  const std::string label{row.label}, metric = expression.substr(0, expression.find('('));
  const std::size_t comma = expression.rfind(", ");
  const std::string word =
      comma == std::string::npos ? "" : expression.substr(comma + 2, expression.size() - comma - 3);
  if ((metric == row.name && word.empty()) ||
      (metric == row.source.name && word == row.source.word && row.kind != RowKind::peak))
    return label;
  if (expression.starts_with("max(committed_lag(") || expression.starts_with("max(lag(")) return label;
  if (word.empty() ||
      !std::ranges::contains(std::array{"latency", "first_delivery", "end_to_end", "time_to_processed"}, metric))
    return "";
  // Unlike the figure "send to delivery", end_to_end() counts redeliveries.
  return (metric == "end_to_end" ? "send to any delivery" : label.substr(0, label.rfind(", "))) + ", " +
         (word == "p50" ? "median" : word);
}

// A line of `show` without a label of its own gets that of the summary, unless another line would get the same.
std::string title_of(const SweepDefinition& sweep, const SweepQuantity& quantity) {
  const SweepMetric& metric = quantity.metric;
  if (quantity.is_failure_share()) return "Runs with a failed expectation (%)";
  std::string title = metric_label(sweep, metric);
  if (metric.figure == Figure::none) {
    title = metric.name == metric.expression ? summary_label(metric.expression) : "";
    std::size_t count = 0;
    for (const SweepMetric& other : sweep.metrics)
      count +=
          other.use == metric.use && other.figure == Figure::none && summary_label(other.expression) == title ? 1 : 0;
    if (title.empty() || count > 1) return metric.name;
  }
  title[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(title[0])));
  return title;
}

Scale horizontal_scale(const SweepDefinition& sweep, std::size_t axis) {
  if (sweep.axes[axis].is_numeric()) return setting_scale(sweep, axis);
  const std::vector<SweepValue>& values = sweep.axes[axis].values;
  Scale scale{{-0.5, static_cast<double>(values.size()) - 0.5, false, {}}, axis_headings(sweep)[axis]};
  for (std::size_t i = 0; i < values.size(); ++i) scale.axis.ticks.push_back({static_cast<double>(i), values[i].text});
  return scale;
}

class OverviewPanel {
 public:
  OverviewPanel(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis, const Axis& x)
      : sweep_{sweep}, quantity_{quantity}, axis_{axis}, unit_{quantity.metric.unit == "ms" ? 1e-3 : 1} {
    double low = 0, high = 0;
    for (std::size_t cell = 0; cell < quantity.cells.size(); ++cell) {
      low = std::fmin(low, values_at(cell).min);
      high = std::fmax(high, values_at(cell).max);
    }
    Axis y = unit_ < 1 ? duration_axis(high * 1.1) : count_axis(high * 1.2);
    for (std::size_t i = 1, count = y.ticks.size(); count > 5 && i < y.ticks.size(); ++i)
      y.ticks.erase(y.ticks.begin() + static_cast<std::ptrdiff_t>(i));
    y.low = low * 1.1 - y.high / 30;
    panel_ = {.title = title_of(sweep, quantity), .x = x, .y = y};
  }

  // Names have no order, so no line joins them. Several lines have bars for their ranges, since bands would overlap.
  // `shift` is a share of the axis, and sets their points apart.
  void add_line(const CellLine& cells, int colour, double shift, bool is_alone) {
    const bool is_curve = sweep_.axes[axis_].is_numeric();
    const Axis axis = panel_.x.value_or(Axis{});
    Points means, lows, highs;
    for (const std::size_t cell : cells) {
      const std::size_t value = sweep_.coordinates(cell)[axis_];
      const double own =
          is_curve ? sweep_.axes[axis_].values[value].number.value_or(std::nan("")) : static_cast<double>(value);
      const double x =
          axis.logarithmic ? own * std::pow(axis.high / axis.low, shift) : own + shift * (axis.high - axis.low);
      const CellEstimate values = values_at(cell);
      if (std::isnan(x)) continue;
      means.push_back({x, values.mean});
      lows.push_back({x, values.min});
      highs.push_back({x, values.max});
      if (!(is_curve && is_alone) && values.min < values.max)
        panel_.guides.push_back({Stroke::hairline, colour, {lows.back(), highs.back()}});
    }
    if (is_curve && is_alone) add_band(lows, highs, {colour, {}, true}, panel_);
    if (is_curve) panel_.curves.push_back({Stroke::medium, colour, means});
    panel_.curves.push_back(dots(means,
                                 Stroke::large_dots + (means.size() > 20      ? 3
                                                       : is_curve && is_alone ? 1
                                                                              : 0),
                                 colour));
    std::erase_if(means, [](const Curve::Point& point) { return std::isnan(point.y); });
    means_ = std::move(means);
  }

  // A short line has all its values. A longer one has its highest value, and the first one that is about its lowest.
  void label_values(int colour, double width) {
    const double high = highest(means_);
    double low = high;
    for (const Curve::Point& point : means_) low = std::min(low, point.y);
    bool has_high = false, has_low = false;
    const Axis x = panel_.x.value_or(Axis{});
    for (std::size_t i = 0; i < means_.size(); ++i) {
      const Curve::Point& point = means_[i];
      const bool is_high = point.y == high && !std::exchange(has_high, true);
      const bool is_low = point.y <= low + (high - low) / 100 && !std::exchange(has_low, true);
      if (!is_high && !is_low && means_.size() > kMostLabelledPoints && sweep_.axes[axis_].is_numeric()) continue;
      const std::string text = unit_ < 1 ? value_text(point.y, "s") : estimate_text(point.y, quantity_.metric.unit);
      // The label stands above the point, on the side on which the line is lower.
      const double before = i > 0 ? means_[i - 1].y : -HUGE_VAL,
                   after = i + 1 < means_.size() ? means_[i + 1].y : -HUGE_VAL;
      const bool is_left = sweep_.axes[axis_].is_numeric() && i > 0 && (before < after || i + 1 == means_.size());
      const double ems = is_left ? -1.15 * text_width(text) - 0.4 : 0.6;
      const double left =
          x.logarithmic ? point.x * std::pow(x.high / x.low, ems / width) : point.x + ems * (x.high - x.low) / width;
      const double top = panel_.y.value_or(Axis{}).high;
      const bool is_below = !is_left && after > point.y && point.y > top / 12 && sweep_.axes[axis_].is_numeric();
      panel_.labels.push_back({left, point.y + top / (is_below ? -25 : 14), text, colour, TextLabel::Style::bold});
    }
  }

  Panel& panel() { return panel_; }

 private:
  // In the unit of the axis, or NaN. A share of runs has only its mean.
  CellEstimate values_at(std::size_t cell) const {
    const double none = std::nan("");
    const CellEstimate own =
        quantity_.cells[cell].value_or(CellEstimate{.mean = none, .min = none, .max = none});
    if (quantity_.is_failure_share()) return {.mean = own.mean, .min = own.mean, .max = own.mean};
    return {.mean = own.mean * unit_, .min = own.min * unit_, .max = own.max * unit_};
  }

  const SweepDefinition& sweep_;
  const SweepQuantity& quantity_;
  std::size_t axis_;
  double unit_;
  Panel panel_;
  Points means_;  // of the last line
};

}  // namespace

Slide overview_chart(const SweepDefinition& sweep, const std::vector<const SweepQuantity*>& quantities,
                     std::size_t axis) {
  const std::vector<const SweepQuantity*> shown = main_quantities(quantities);
  const Scale x = horizontal_scale(sweep, axis);
  std::vector<CellLine> lines = lines_along(sweep, axis);
  Slide chart;
  chart.heading = sweep.title;
  chart.columns = shown.size() == kMostPanels ? 2 : shown.size();
  chart.has_own_axes = chart.has_fixed_shape = true;
  if (sweep.seeds() > 1) chart.subheading = "Mean and range of " + counted(sweep.seeds(), "seed");
  leave_out(kNameColours.size(), lines.size(), "the first ", "lines", nullptr, chart);
  lines.resize(std::min(lines.size(), kNameColours.size()));
  std::vector<OverviewPanel> panels;
  for (const SweepQuantity* quantity : shown)
    chart.panels.push_back(panels.emplace_back(sweep, *quantity, axis, x.axis).panel());
  const double width = label_width(chart);
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Figure figure = figure_of(*shown[i]);
    const int own = figure == Figure::none ? Hue::neutral : figure_colour(figure);
    for (std::size_t line = 0; line < lines.size(); ++line)
      panels[i].add_line(lines[line], lines.size() > 1 ? palette_colour(line) : own,
                         0.016 * (static_cast<double>(line) - static_cast<double>(lines.size() - 1) / 2),
                         lines.size() == 1);
    if (lines.size() == 1) panels[i].label_values(ink_of(own), width);
    chart.panels[i] = panels[i].panel();
  }
  chart.panels[shown.size() - chart.columns].x_label = x.label;
  for (std::size_t line = 0; line < lines.size() && lines.size() > 1; ++line)
    chart.legend.push_back(
        {Stroke::medium, palette_colour(line), varying_text(sweep, setting_texts(sweep, lines[line][0]), axis)});
  return chart;
}

}  // namespace kafkasim::sim
