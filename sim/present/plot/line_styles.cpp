#include "sim/present/plot/line_styles.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace kafkasim::sim {
namespace {

// Averages adjacent samples of a low rate. Otherwise it would alternate between 0 and one record per interval.
Points smoothed(const Points& rates) {
  constexpr double kRecords = 20;  // in a typical averaged interval
  std::vector<double> records;
  for (std::size_t i = 1; i < rates.size(); ++i)
    if (rates[i].y > 0) records.push_back(rates[i].y * (rates[i].x - rates[i - 1].x));
  if (records.empty()) return rates;
  std::sort(records.begin(), records.end());
  const double typical = records[records.size() / 2];
  const std::size_t samples = typical < kRecords / 4 ? 10 : typical < kRecords ? 5 : 1;
  Points averages;
  double start = std::max(0.0, 2 * rates[0].x - rates[1].x), previous = start, sum = 0;
  for (std::size_t i = 0; i < rates.size(); ++i) {
    sum += rates[i].y * (rates[i].x - std::exchange(previous, rates[i].x));
    if ((i + 1) % samples != 0 && i + 1 < rates.size()) continue;
    averages.push_back({rates[i].x, std::exchange(sum, 0) / (rates[i].x - std::exchange(start, rates[i].x))});
  }
  return averages;
}

// A value that was constant stays so until the sample that shows a change. A slope would start before its cause.
Points with_steps(const Points& points) {
  Points line;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (i >= 2 && points[i - 1].y == points[i - 2].y && std::abs(points[i].y - points[i - 1].y) > 0)
      line.push_back({points[i].x, points[i - 1].y});
    line.push_back(points[i]);
  }
  return line;
}

bool has_dashes(int kind) { return kind == Stroke::dashed || kind == Stroke::dotted; }

// A burst after an outage would flatten the other rates. So the axis ends at 2.5 times the upper quartile of a line.
Axis rate_axis(const PlotRow& row) {
  double typical = 0, high = 0;
  for (const DataLine& line : row.lines) {
    std::vector<double> rates;
    for (const Curve::Point& point : smoothed(line.points))
      if (point.y > 0) rates.push_back(point.y);
    if (rates.empty()) continue;
    std::sort(rates.begin(), rates.end());
    typical = std::max(typical, rates[rates.size() * 3 / 4]);
    high = std::max(high, rates.back());
  }
  return count_axis(std::min(high, 2.5 * typical));
}

// A label fits above the peak. A usual latency and a lag of a few records are flat.
Axis wait_axis(const PlotRow& row) {
  double high = row.shape == Shape::age ? 1 : 20;
  for (const DataLine& line : row.lines) {
    high = std::max({high, highest(line.points), highest(line.high)});
    if (row.shape == Shape::waiting && line.flow != nullptr)
      high = std::max(
          high, highest(line.flow->waiting_line(FlowData::in_producer, line.points.front().x, line.points.back().x)));
  }
  Axis axis = row.shape == Shape::age ? duration_axis(high * 1.13) : count_axis(high * 1.2);
  axis.low = row.shape == Shape::age ? -axis.high / 60 : 0;
  for (std::size_t i = 1, count = axis.ticks.size(); count > 4 && i < axis.ticks.size(); ++i)
    axis.ticks.erase(axis.ticks.begin() + static_cast<std::ptrdiff_t>(i));
  return axis;
}

// A logarithmic axis has no place for 0, so it gets one below the lowest latency.
Axis latency_axis_with_zero(double lowest_positive, double high, bool has_zero) {
  if (high == 0) lowest_positive = high = 1e-3;
  Axis axis = latency_axis(lowest_positive * 0.9, high * 1.1);
  if (!has_zero) return axis;
  axis.ticks.insert(axis.ticks.begin(), {axis.low / 10, "0"});
  axis.low /= 20;
  return axis;
}

// Counts the changes of direction that are large enough to see on an axis that ends at `top`.
std::size_t turns(const Points& points, double top) {
  const double visible = top / 100;
  std::size_t count = 0;
  double direction = 0;
  for (std::size_t i = 1; i < points.size(); ++i)
    if (const double step = points[i].y - points[i - 1].y; std::abs(step) > visible)
      count += step * std::exchange(direction, step) < 0 ? 1 : 0;
  return count;
}

// The lines of a panel have the same weight. Only lines with the same peak differ, so that none hides another.
int stroke_of(const std::vector<const DataLine*>& lines, std::size_t index, Shape shape, double top) {
  constexpr std::array kLayers{Stroke::wide, Stroke::thick, Stroke::thin, Stroke::dashed, Stroke::dotted};
  constexpr std::size_t kMaxTurnsOfThickLine = 60;
  const double peak = highest(lines[index]->points);
  std::size_t below = 0, equal = 0;
  bool is_dense = false;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i]->secondary) continue;
    const double other = highest(lines[i]->points);
    const bool is_equal = shape == Shape::offset || std::min(other, peak) >= 0.97 * std::max(other, peak);
    equal += is_equal ? 1 : 0;
    below += is_equal && i < index ? 1 : 0;
    is_dense = is_dense || (shape != Shape::send_time && shape != Shape::waiting && shape != Shape::age &&
                            turns(shape == Shape::level ? without_dense_turns(lines[i]->points) : lines[i]->points,
                                  top) > kMaxTurnsOfThickLine);
  }
  if (equal <= 1 || (is_dense && equal > 3)) return is_dense ? Stroke::thin : Stroke::medium;
  if (equal == 2) return below == 0 ? Stroke::thick : is_dense ? Stroke::thin : Stroke::dashed;
  if (shape == Shape::offset && lines[index]->quantity == "log start") return Stroke::medium;
  return kLayers[std::min(below, kLayers.size() - 1)];
}

// A latency is a dot for each interval that has records, so nothing is drawn where nothing was measured.
void draw_latency(const DataLine& line, Points points, std::size_t index, int colour, Panel& panel) {
  constexpr std::size_t kFewDots = 40;
  std::erase_if(points, [](const Curve::Point& point) { return std::isnan(point.y); });
  const int smaller = static_cast<int>(line.secondary ? 2 : std::min<std::size_t>(index, 2));
  panel.curves.push_back(dots(points,
                              Stroke::large_dots + (points.size() > kFewDots ? 2 + smaller
                                                    : line.secondary         ? 3
                                                                             : smaller),
                              colour));
  if (line.secondary || points.size() <= kFewDots) return;
  // The records that waited for an outage often fall into a single interval.
  std::vector<double> values;
  for (const Curve::Point& point : points) values.push_back(point.y);
  std::sort(values.begin(), values.end());
  const double limit = 10 * values[values.size() / 2];
  std::erase_if(points, [&](const Curve::Point& point) { return point.y < limit; });
  if (!points.empty() && points.size() < kFewDots)
    panel.curves.push_back(dots(points, Stroke::large_dots + smaller, colour));
}

}  // namespace

// The gaps keep gnuplot from joining the dots.
Curve dots(const Points& points, int kind, int colour) {
  Curve curve{kind, colour, {}};
  for (const Curve::Point& point : points)
    if (!std::isnan(point.y)) curve.points.insert(curve.points.end(), {point, {point.x, std::nan("")}});
  return curve;
}

void add_once(const LegendEntry& entry, std::vector<LegendEntry>& legend) {
  for (const LegendEntry& known : legend)
    if (known.kind == entry.kind && known.colour == entry.colour) return;
  legend.push_back(entry);
}

int Legend::colour_of(const std::string& label, int kind, int preferred) {
  for (LegendEntry& entry : entries_)
    if (entry.text == label) {
      if (has_dashes(kind)) entry.kind = kind;
      return entry.colour;
    }
  const auto is_free = [&](int colour) {
    return std::none_of(entries_.begin(), entries_.end(), [&](const auto& entry) { return entry.colour == colour; });
  };
  int other = Palette::pale_grey;
  for (const int spare : {Palette::pale_vermilion, Palette::pale_blue, Palette::yellow, Palette::light_indigo})
    other = is_free(spare) ? spare : other;
  if (const auto* free = std::find_if(kNameColours.begin(), kNameColours.end(), is_free); free != kNameColours.end())
    other = *free;
  entries_.push_back({kind, preferred != 0 && is_free(preferred) ? preferred : other, label});
  return entries_.back().colour;
}

void Legend::apply_dashes(Panel& panel) const {
  for (const LegendEntry& entry : entries_)
    for (Curve& curve : panel.curves)
      if (has_dashes(entry.kind) && curve.colour == entry.colour &&
          (has_dashes(curve.kind) || curve.kind == Stroke::thin || curve.kind == Stroke::medium))
        curve.kind = entry.kind;
}

Axis value_axis(const PlotRow& row) {
  if (row.shape == Shape::age || row.shape == Shape::waiting) return wait_axis(row);
  double low = 0, lowest_positive = HUGE_VAL, high = 0;
  bool has_zero = false, has_never = false;
  for (const DataLine& line : row.lines) {
    has_never = has_never || (row.shape == Shape::send_time && line.flow != nullptr && line.flow->has_harm());
    const double first = line.points.front().x, last = line.points.back().x;
    Points details;
    if (line.flow != nullptr && row.shape == Shape::send_time)
      for (const auto column : {FlowData::median, FlowData::p99})
        for (const Curve::Point& point : line.flow->latency_line(column, first, last)) details.push_back(point);
    for (const Points* points : {&line.points, &line.low, &line.high, &std::as_const(details)})
      for (const Curve::Point& point : *points) {
        has_never = has_never || point.y == HUGE_VAL;
        if (point.y == HUGE_VAL || point.x < first || point.x > last) continue;
        low = std::fmin(low, point.y);
        high = std::fmax(high, point.y);
        if (point.y > 0) lowest_positive = std::min(lowest_positive, point.y);
        has_zero = has_zero || point.y == 0;
      }
  }
  // The top of the axis means "never" then, so no latency may be close to it.
  if (has_never) {
    Axis axis = latency_axis_with_zero(std::min(lowest_positive, 0.01), std::max(high, 0.9), has_zero);
    axis.high *= 4;
    return axis;
  }
  if (row.shape == Shape::latency || row.shape == Shape::send_time || row.shape == Shape::percentile)
    return latency_axis_with_zero(lowest_positive, high, has_zero);
  Axis axis = row.shape == Shape::rate ? rate_axis(row)
              : row.in_seconds         ? duration_axis(std::max(high, -low))
                                       : count_axis(std::max(high, -low));
  for (const Tick& tick : std::vector<Tick>{axis.ticks})
    if (tick.at > 0 && -tick.at >= low * 1.1) axis.ticks.insert(axis.ticks.begin(), {-tick.at, "-" + tick.label});
  axis.low = low * 1.1 - axis.high / 25;  // a line at 0 stays clear of the frame
  return axis;
}

Points without_dense_turns(const Points& points) {
  constexpr std::size_t kMaxTurns = 150, kPointsPerPeak = 8;
  if (turns(points, highest(points)) <= kMaxTurns) return points;
  Points peaks;
  std::size_t merged = 0;  // the points that the last peak stands for; 0 if it must stay
  for (std::size_t i = 0; i < points.size(); ++i) {
    const bool stays =
        i < 2 || std::isnan(points[i].y) || (points[i].y == points[i - 1].y && points[i].y == points[i - 2].y);
    if (stays || merged % kPointsPerPeak == 0)
      peaks.push_back(points[i]);
    else if (points[i].y > peaks.back().y)
      peaks.back() = points[i];
    merged = stays ? 0 : merged + 1;
  }
  return peaks;
}

Points within_axis(Points points, const Axis& y) {
  for (Curve::Point& point : points)
    if (y.logarithmic) point.y = point.y == 0 ? y.ticks.front().at : std::min(point.y, y.high * 0.9999);
  return points;
}

void add_curve(Curve curve, double shortest, Panel& panel) {
  const Points& points = curve.points;
  Points single;
  for (std::size_t first = 0, end = 0; first < points.size(); first = ++end) {
    Curve::Point peak = points[first];
    for (; end < points.size() && !std::isnan(points[end].y); ++end) peak = points[end].y > peak.y ? points[end] : peak;
    if (end > first && points[end - 1].x - points[first].x <= shortest) single.push_back(peak);
  }
  const int colour = panel.curves.emplace_back(std::move(curve)).colour;
  if (!single.empty()) panel.curves.push_back(dots(single, Stroke::large_dots + 1, colour));
}

void add_band(const Points& lower, const Points& upper, const Area& style, Panel& panel) {
  for (std::size_t low = 0, up = 0; low < lower.size(); ++low, ++up) {
    Area area = style;
    for (; low < lower.size() && !std::isnan(lower[low].y); ++low) area.corners.push_back(lower[low]);
    std::reverse(area.corners.begin(), area.corners.end());
    for (; up < upper.size() && !std::isnan(upper[up].y); ++up) area.corners.push_back(upper[up]);
    if (area.corners.size() > 2) panel.areas.push_back(std::move(area));
  }
}

void draw_line(const std::vector<const DataLine*>& lines, std::size_t index, const PlotRow& row,
               const std::string& label, int preferred, Legend& legend, Panel& panel) {
  const DataLine& line = *lines[index];
  const Shape shape = row.shape;
  const Axis y = panel.y.value_or(Axis{});
  const auto drawn = [&](const Points& points) {
    return within_axis(shape == Shape::rate    ? smoothed(points)
                       : shape == Shape::level ? without_dense_turns(points)
                       : shape == Shape::total || shape == Shape::metric || shape == Shape::offset ? with_steps(points)
                                                                                                   : points,
                       y);
  };
  const int kind = shape == Shape::latency ? Stroke::large_dots
                   : line.secondary        ? Stroke::thin
                                           : stroke_of(lines, index, shape, y.high);
  const int colour = legend.colour_of(
      label,
      has_dashes(kind) || line.secondary || shape == Shape::latency || shape == Shape::offset ? kind : Stroke::medium,
      preferred);
  add_band(drawn(line.low), drawn(line.high), {colour, {}, true}, panel);
  if (shape == Shape::latency) return draw_latency(line, drawn(line.points), index, colour, panel);
  if (row.has_dots && line.flow != nullptr) {
    const Points slowest = line.flow->latency_dots(FlowData::maximum, line.points.front().x, line.points.back().x);
    return panel.curves.push_back(
        dots(drawn(slowest), Stroke::large_dots + 1 + static_cast<int>(3 * index / lines.size()), colour));
  }
  add_curve({kind, colour, drawn(line.points)}, shape == Shape::send_time ? line.points.back().x / 100 : 0, panel);
}

}  // namespace kafkasim::sim
