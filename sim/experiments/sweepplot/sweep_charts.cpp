#include "sim/experiments/sweepplot/sweep_charts.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <span>

#include "core/base/stable_order.hpp"
#include "sim/common/util/median.hpp"
#include "sim/experiments/sweep/sweep_rows.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/experiments/sweepplot/scales.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kNoEstimate = std::numeric_limits<double>::quiet_NaN();
constexpr std::size_t kLinesPerSlide = kNameColours.size();
constexpr std::size_t kRowsPerSlide = 16, kColumnsPerSlide = 12;
constexpr std::size_t kMaxMarkedPoints = 40;  // a longer line marks only its isolated and saturated points
constexpr double kMaxLineLabelWidth = 26;     // ems; longer labels in the legend omit the names of the axes
constexpr std::size_t kNoAxis = std::numeric_limits<std::size_t>::max();

// Splits the items into the fewest parts of at most `limit` items, with about equal sizes.
template <class Item>
std::vector<std::span<const Item>> slides_of(const std::vector<Item>& items, std::size_t limit) {
  std::vector<std::span<const Item>> parts;
  const std::size_t count = (items.size() + limit - 1) / limit;
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t first = i * items.size() / count;
    parts.push_back(std::span{items}.subspan(first, (i + 1) * items.size() / count - first));
  }
  return parts;
}

void append_part(std::string& text, const char* separator, const std::string& part) {
  text += (text.empty() || part.empty() ? "" : separator) + part;
}

std::string quantity_title(const SweepDefinition& sweep, const SweepQuantity& quantity) {
  if (quantity.is_failure_share())
    return "Runs that fail " +
           (quantity.metric.expression.empty() ? "an expectation" : "\"" + quantity.metric.expression + "\"");
  std::string baseline;
  for (const auto& [axis, value] : sweep.baseline) {
    std::vector<std::size_t> coordinates(sweep.axes.size());
    coordinates[axis] = value;
    append_part(baseline, ", ", setting_texts(sweep, sweep.cell_at(coordinates))[axis]);
  }
  return (quantity.metric.name == kThroughputMetric ? "Achieved throughput" : metric_label(sweep, quantity.metric)) +
         (quantity.is_difference ? ": difference from " + baseline : "");
}

int quantity_colour(const SweepQuantity& quantity) {
  return quantity.is_failure_share() ? Hue::neutral : metric_colour(quantity.metric.expression);
}

// `interval` names the shape that shows the confidence intervals, and is empty if the chart has none.
SweepChart blank_chart(const SweepDefinition& sweep, const SweepQuantity& quantity, const std::string& interval) {
  SweepChart result;
  Slide& chart = result.chart;
  chart.heading = quantity_title(sweep, quantity);
  chart.subheading = sweep.title;
  for (std::size_t i = 0; i < sweep.axes.size(); ++i)
    if (sweep.axes[i].values.size() == 1) append_part(chart.subheading, ", ", setting_texts(sweep, 0)[i]);
  chart.panels.resize(1);
  chart.has_fixed_shape = true;
  const std::string seeds = counted(sweep.seeds(), "seed");
  chart.remark = quantity.is_failure_share() || sweep.seeds() == 1 ? seeds
                 : quantity.is_difference                          ? "mean of " + seeds + ", paired"
                                                                   : "mean of " + seeds;
  bool has_interval = false, partial = false;
  for (const std::optional<CellEstimate>& cell : quantity.cells) {
    has_interval = has_interval || (cell && cell->interval);
    partial = partial || (cell && cell->partial);
  }
  if (has_interval && !interval.empty()) chart.remark += "; " + interval + ": 95 % CI";
  if (partial) chart.remark += "; some runs have no value";
  if (quantity.not_recovered > 0) chart.remark += "; not recovered in " + counted(quantity.not_recovered, "cell");
  return result;
}

void add_marker(Slide& chart, Curve::Point point, int colour, bool saturated) {
  chart.panels[0].curves.push_back({saturated ? SweepStroke::hollow : SweepStroke::point, colour, {point}});
}

// Markers are drawn in their order, so a marker grows by one size for each later marker that covers it.
void enlarge_covered_markers(Slide& chart) {
  const auto distance = [](const Axis& axis, double a, double b) {
    return std::abs(axis.logarithmic ? std::log(a / b) / std::log(axis.high / axis.low)
                                     : (a - b) / (axis.high - axis.low));
  };
  std::vector<Curve>& curves = chart.panels[0].curves;
  for (auto marker = curves.begin(); marker != curves.end(); ++marker) {
    if (marker->kind != SweepStroke::point) continue;
    const auto covers = std::count_if(marker + 1, curves.end(), [&](const Curve& other) {
      return other.kind == SweepStroke::point && other.colour != marker->colour &&
             distance(chart.x, other.points[0].x, marker->points[0].x) < 0.004 &&
             distance(chart.y, other.points[0].y, marker->points[0].y) < 0.008;
    });
    if (covers > 0) marker->kind = SweepStroke::large_point + std::min(static_cast<int>(covers), 3) - 1;
  }
}

void explain_hollow_points(Slide& chart) {
  const std::vector<Curve>& curves = chart.panels[0].curves;
  if (std::ranges::any_of(curves, [](const Curve& curve) { return curve.kind == SweepStroke::hollow; }))
    chart.legend.push_back({SweepStroke::hollow_key, Palette::black, "saturated: a producer is below its rate"});
}

ConfidenceInterval visible_interval(const CellEstimate& estimate, const Axis& axis) {
  const ConfidenceInterval range = estimate.interval.value_or(ConfidenceInterval{estimate.mean, estimate.mean});
  // A linear axis has a margin below its first tick, 0, even if the quantity cannot be negative.
  const double lowest = !axis.logarithmic && -axis.low < 0.031 * axis.high ? std::min(0.0, estimate.mean) : axis.low;
  return {std::max(range.low, lowest), std::min(range.high, axis.high)};
}

struct LinePoint {
  double x = 0;
  CellEstimate estimate;
};

// Adds points that have no gap between them. Their intervals become a band or bars.
void add_segment(Slide& chart, const std::vector<LinePoint>& points, int colour, bool as_band) {
  if (points.empty()) return;
  Curve line{SweepStroke::line, colour, {}};
  Area band{colour, {}, true};
  std::vector<Curve::Point> lower_edge;
  bool has_interval = false;
  as_band = as_band && points.size() > 1;
  for (const auto& [x, estimate] : points) {
    const ConfidenceInterval range = visible_interval(estimate, chart.y);
    line.points.push_back({x, estimate.mean});
    band.corners.push_back({x, range.high});
    lower_edge.push_back({x, range.low});
    has_interval = has_interval || estimate.interval;
    if (!as_band && estimate.interval) chart.panels[0].bars.push_back({x, range.low, range.high, colour});
  }
  band.corners.insert(band.corners.end(), lower_edge.rbegin(), lower_edge.rend());
  if (as_band && has_interval) chart.panels[0].areas.push_back(std::move(band));
  chart.panels[0].curves.push_back(std::move(line));
  for (const auto& [x, estimate] : points)
    if (points.size() <= kMaxMarkedPoints || estimate.saturated)
      add_marker(chart, {x, estimate.mean}, colour, estimate.saturated);
}

// `positions` has the horizontal position of each cell. A cell without a position or a value makes a gap.
std::vector<SweepChart> line_charts(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis,
                                    const std::vector<double>& positions, const SweepChart& blank, bool as_band) {
  const auto is_drawn = [&](std::size_t cell) {
    return quantity.cells[cell] && !std::isnan(positions[cell]) &&
           (!blank.chart.y.logarithmic || quantity.cells[cell]->mean > 0);
  };
  std::vector<CellLine> lines = lines_along(sweep, axis);
  // If all lines fit one slide, a line has the same colour in every picture.
  const std::vector<CellLine> all_lines = lines;
  std::erase_if(lines, [&](const CellLine& line) { return std::ranges::none_of(line, is_drawn); });
  std::vector<SweepChart> charts;
  for (const std::span<const CellLine> slide : slides_of(lines, kLinesPerSlide)) {
    SweepChart& result = charts.emplace_back(blank);
    const bool values_only = std::ranges::any_of(slide, [&](const CellLine& line) {
      return text_width(varying_text(sweep, setting_texts(sweep, line[0]), axis)) > kMaxLineLabelWidth;
    });
    if (values_only)
      append_part(result.chart.remark, "; ", "lines: " + varying_text(sweep, axis_headings(sweep), axis));
    for (std::size_t i = 0; i < slide.size(); ++i) {
      const auto number = std::ranges::find(all_lines, slide[i]) - all_lines.begin();
      const int colour =
          all_lines.size() == 1
              ? quantity_colour(quantity)
              : palette_colour(all_lines.size() <= kLinesPerSlide ? static_cast<std::size_t>(number) : i);
      std::vector<LinePoint> points;
      for (const std::size_t cell : slide[i]) {
        if (is_drawn(cell)) {
          points.push_back({positions[cell], *quantity.cells[cell]});
        } else {
          add_segment(result.chart, points, colour, as_band);
          points.clear();
        }
      }
      add_segment(result.chart, points, colour, as_band);
      const TextRow texts = values_only ? axis_labels(sweep, slide[i][0]) : setting_texts(sweep, slide[i][0]);
      if (const std::string label = varying_text(sweep, texts, axis); !label.empty())
        result.chart.legend.push_back({SweepStroke::key, colour, label});
    }
    enlarge_covered_markers(result.chart);
    explain_hollow_points(result.chart);
  }
  return charts;
}

void set_scales(Slide& chart, const Scale& x, const Scale& y) {
  chart.x = x.axis;
  chart.x_label = x.label;
  chart.y = y.axis;
  chart.y_label = y.label;
}

// An axis with a unit of space for each label. The first row is at the top.
Scale category_scale(const std::vector<std::string>& labels, const std::string& name, bool vertical) {
  Scale scale{{-0.5, static_cast<double>(labels.size()) - 0.5, false, {}}, name};
  if (vertical) std::swap(scale.axis.low, scale.axis.high);
  for (std::size_t i = 0; i < labels.size(); ++i) scale.axis.ticks.push_back({static_cast<double>(i), labels[i]});
  return scale;
}

Scale row_scale(const SweepDefinition& sweep, std::span<const std::size_t> cells, std::size_t skipped) {
  std::vector<std::string> labels;
  for (const std::size_t cell : cells) labels.push_back(varying_text(sweep, axis_labels(sweep, cell), skipped));
  return category_scale(labels, elide_middle(varying_text(sweep, axis_headings(sweep), skipped), 24), true);
}

// The difference that counts as noise: the median width of the confidence intervals, and at least 5 % of the values.
double noise_of(const SweepQuantity& quantity, double low, double high) {
  constexpr double kMinRelativeRange = 0.05;
  // An outage in some seeds gives a wide interval, but it is not noise.
  if (low >= 0 && high > 10 * low) return 0;
  std::vector<double> widths;
  for (const std::optional<CellEstimate>& cell : quantity.cells)
    if (cell) widths.push_back(cell->interval ? cell->interval->high - cell->interval->low : 0);
  stable_order(widths, [](double a, double b) { return a < b; });
  return std::max(widths.empty() ? 0 : median_of_sorted(widths), kMinRelativeRange * std::max(-low, high));
}

// The shade of each cell. It follows the logarithm if the values are far apart.
std::vector<double> shades_of(const SweepQuantity& quantity) {
  constexpr double kFullShade = 3;  // times the noise; a smaller range stays pale
  double low = std::numeric_limits<double>::infinity(), high = -low;
  for (const std::optional<CellEstimate>& cell : quantity.cells) {
    if (cell) low = std::min(low, cell->mean);
    if (cell) high = std::max(high, cell->mean);
  }
  const double noise = noise_of(quantity, low, high);
  const bool logarithmic = low > 0 && high > 100 * low;
  std::vector<double> shades;
  for (const std::optional<CellEstimate>& cell : quantity.cells)
    shades.push_back(!cell                 ? kNoEstimate
                     : high - low <= noise ? 0
                     : logarithmic         ? std::log(cell->mean / low) / std::log(high / low)
                                           : (cell->mean - low) / std::max(high - low, kFullShade * noise));
  return shades;
}

// `cells` has the cells of the chart row by row.
void fill_heat_map(SweepChart& result, const SweepDefinition& sweep, const SweepQuantity& quantity,
                   const std::vector<double>& shades, const std::vector<std::size_t>& cells) {
  Slide& chart = result.chart;
  const std::size_t columns = chart.x.ticks.size();
  std::vector<TextLabel>& labels = chart.panels[0].labels;
  bool saturated = false, invalid = false;
  double widest = 0;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const std::optional<CellEstimate>& estimate = quantity.cells[cells[i]];
    const HeatTile tile{i % columns, i / columns, shades[cells[i]], !sweep.is_valid(cells[i]),
                        quantity_colour(quantity)};
    result.tiles.push_back(tile);
    invalid = invalid || tile.invalid;
    if (tile.invalid) continue;
    saturated = saturated || (estimate && estimate->saturated);
    labels.push_back(
        {static_cast<double>(tile.column), static_cast<double>(tile.row),
         estimate ? estimate_text(estimate->mean, quantity.metric.unit) + (estimate->saturated ? "*" : "") : "none"});
    widest = std::max(widest, text_width(labels.back().text));
  }
  for (const Tick& tick : chart.x.ticks) widest = std::max(widest, 1.2 * text_width(tick.label));
  if (saturated) chart.remark += "; *: saturated";
  if (invalid) chart.remark += "; hatched: invalid";
  const auto column_width = [&] { return label_width(chart) / static_cast<double>(columns); };
  while (widest + 1 > column_width() && chart.zoom > 0.55) chart.zoom -= 0.1;
  const double width = column_width();
  for (TextLabel& label : labels) label.x -= text_width(label.text) / width / 2;
}

// Places a text to the right of a horizontal interval, or to its left if there is more space.
TextLabel label_beside(const Slide& chart, const ConfidenceInterval& range, double y, const std::string& text) {
  const auto scaled = [&](double x) { return chart.x.logarithmic ? std::log(x) : x; };
  const double low = scaled(chart.x.low), high = scaled(chart.x.high), em = (high - low) / label_width(chart);
  const double right = scaled(range.high) + em, left = scaled(range.low) - (text_width(text) + 1) * em;
  const double last = high - text_width(text) * em, x = right <= last ? right : left >= low ? left : last;
  return {chart.x.logarithmic ? std::exp(x) : x, y, text};
}

}  // namespace

std::vector<CellLine> lines_along(const SweepDefinition& sweep, std::size_t axis) {
  const std::vector<SweepValue>& values = sweep.axes[axis].values;
  std::vector<std::size_t> order(values.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  stable_order(order, [&](std::size_t a, std::size_t b) { return values[a].number < values[b].number; });
  std::vector<CellLine> lines;
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell) {
    std::vector<std::size_t> coordinates = sweep.coordinates(cell);
    if (coordinates[axis] != 0) continue;
    lines.emplace_back();
    for (const std::size_t value : order) {
      coordinates[axis] = value;
      lines.back().push_back(sweep.cell_at(coordinates));
    }
  }
  return lines;
}

std::string varying_text(const SweepDefinition& sweep, const TextRow& texts, std::size_t skipped) {
  std::string text;
  for (std::size_t i = 0; i < sweep.axes.size(); ++i)
    if (i != skipped && sweep.axes[i].values.size() > 1) append_part(text, ", ", texts[i]);
  return text;
}

std::vector<SweepChart> curve_charts(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis) {
  SweepChart blank = blank_chart(sweep, quantity, "band");
  Slide& chart = blank.chart;
  if (!quantity.is_difference && !quantity.is_failure_share()) chart.heading += " by " + axis_headings(sweep)[axis];
  set_scales(chart, setting_scale(sweep, axis), quantity_scale(quantity));
  if (quantity.is_difference)
    chart.panels[0].curves.push_back({SweepStroke::zero, Palette::black, {{chart.x.low, 0}, {chart.x.high, 0}}});
  std::vector<double> positions;
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell)
    positions.push_back(sweep.axes[axis].values[sweep.coordinates(cell)[axis]].number.value_or(kNoEstimate));
  return line_charts(sweep, quantity, axis, positions, blank, true);
}

std::vector<SweepChart> load_charts(const SweepDefinition& sweep, const SweepQuantity& latency,
                                    const SweepQuantity& throughput, std::size_t axis) {
  SweepChart blank = blank_chart(sweep, latency, "bars");
  blank.chart.heading += " versus achieved throughput";
  set_scales(blank.chart, quantity_scale(throughput), quantity_scale(latency, true));
  std::vector<double> positions;
  for (const std::optional<CellEstimate>& cell : throughput.cells) positions.push_back(cell ? cell->mean : kNoEstimate);
  return line_charts(sweep, latency, axis, positions, blank, false);
}

std::vector<SweepChart> heat_maps(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis) {
  const std::vector<CellLine> lines = lines_along(sweep, axis);
  const std::vector<double> shades = shades_of(quantity);
  const TextRow headings = axis_headings(sweep);
  SweepChart blank = blank_chart(sweep, quantity, "");
  if (highest_number(shades) == 0) blank.chart.remark += "; one colour: no clear difference";
  if (!quantity.is_failure_share())
    blank.chart.heading += " by " + varying_text(sweep, headings, axis) + " and " + headings[axis];
  std::vector<SweepChart> charts;
  for (const std::span<const CellLine> rows : slides_of(lines, kRowsPerSlide))
    for (const std::span<const std::size_t> columns : slides_of(rows[0], kColumnsPerSlide)) {
      const auto first_column = static_cast<std::size_t>(columns.data() - rows[0].data());
      std::vector<std::string> labels;
      for (const std::size_t cell : columns) labels.push_back(axis_labels(sweep, cell)[axis]);
      std::vector<std::size_t> first_cells, cells;
      for (const CellLine& row : rows) {
        first_cells.push_back(row[0]);
        for (std::size_t i = 0; i < columns.size(); ++i) cells.push_back(row[first_column + i]);
      }
      SweepChart& result = charts.emplace_back(blank);
      set_scales(result.chart, category_scale(labels, headings[axis], false), row_scale(sweep, first_cells, axis));
      fill_heat_map(result, sweep, quantity, shades, cells);
    }
  return charts;
}

std::vector<SweepChart> interval_charts(const SweepDefinition& sweep, const SweepQuantity& quantity) {
  std::vector<std::size_t> cells;
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell)
    if (sweep.is_valid(cell) && (!quantity.is_difference || sweep.baseline_of(cell))) cells.push_back(cell);
  const SweepChart blank = blank_chart(sweep, quantity, "bars");
  const Scale scale = quantity_scale(quantity);
  std::vector<SweepChart> charts;
  for (const std::span<const std::size_t> rows : slides_of(cells, kRowsPerSlide)) {
    Slide& chart = charts.emplace_back(blank).chart;
    Panel& panel = chart.panels[0];
    set_scales(chart, scale, row_scale(sweep, rows, kNoAxis));
    if (quantity.is_difference)
      panel.curves.push_back({SweepStroke::zero, Palette::black, {{0, chart.y.low}, {0, chart.y.high}}});
    for (std::size_t row = 0; row < rows.size(); ++row) {
      const std::optional<CellEstimate>& estimate = quantity.cells[rows[row]];
      const auto y = static_cast<double>(row);
      if (!estimate) {
        panel.labels.push_back({chart.x.low, y, "  none"});
        continue;
      }
      const ConfidenceInterval range = visible_interval(*estimate, chart.x);
      panel.curves.push_back({SweepStroke::line, quantity_colour(quantity), {{range.low, y}, {range.high, y}}});
      add_marker(chart, {estimate->mean, y}, quantity_colour(quantity), estimate->saturated);
      const std::string sign = quantity.is_difference && estimate->mean > 0 ? "+" : "";
      panel.labels.push_back(label_beside(chart, range, y, sign + estimate_text(estimate->mean, quantity.metric.unit)));
    }
    explain_hollow_points(chart);
  }
  return charts;
}

Plot sweep_plot(const SweepChart& chart) {
  Plot plot{chart.name, lay_out(chart.chart), "sweep"};
  // The file starts with a dummy row, because gnuplot rejects empty files.
  Columns tiles;
  tiles.number(0).number(0).number(0).number(1).end_row();
  for (const HeatTile& tile : chart.tiles) {
    tiles.number(static_cast<double>(tile.column)).number(static_cast<double>(tile.row));
    tiles.number(tile.invalid ? -2 : std::isnan(tile.shade) ? -1 : tile.shade).number(tile.colour).end_row();
  }
  plot.data_files["tiles"] = tiles.str();
  return plot;
}

}  // namespace kafkasim::sim
