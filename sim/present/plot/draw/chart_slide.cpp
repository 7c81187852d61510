#include "sim/present/plot/draw/chart_slide.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <utility>

#include "sim/present/plot/chart/line_shapes.hpp"
#include "sim/present/plot/draw/header_strips.hpp"
#include "sim/present/plot/draw/label_placer.hpp"
#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {
namespace chart_drawing {
namespace {

// A part of the line that is too short to see gets a dot.
void add_curve(Curve curve, double shortest, Panel& panel) {
  const Points& points = curve.points;
  Points single;
  for (std::size_t first = 0, end = 0; first < points.size(); first = ++end) {
    Curve::Point peak = points[first];
    for (; end < points.size() && !std::isnan(points[end].y); ++end) peak = points[end].y > peak.y ? points[end] : peak;
    if (end > first && points[end - 1].x - points[first].x <= shortest) single.push_back(peak);
  }
  const int colour = curve.colour;
  if (!points.empty()) panel.curves.push_back(std::move(curve));
  if (!single.empty()) panel.curves.push_back(dots(single, Stroke::large_dots + 2, colour));
}

// A gap replaces each part that would merge with the horizontal axis.
Points without_floor(const Points& line) {
  const double floor = highest(line) / 25;
  Points points = line;
  for (std::size_t i = 0; i < line.size(); ++i)
    if (std::max({line[i > 0 ? i - 1 : 0].y, line[i].y, line[std::min(i + 1, line.size() - 1)].y}) <= floor)
      points[i].y = std::nan("");
  return points;
}

// Whether the line accompanies the area of the lag.
bool is_beside_lag(const ChartLine& line, const ChartPanel& content) {
  const auto is_lag = [](const ChartLine& other) {
    return other.style == LineStyle::area && other.colour == Hue::in_log;
  };
  return !is_lag(line) && std::ranges::any_of(content.lines, is_lag);
}

// `em` is in the unit of the horizontal axis.
void draw_line(const ChartLine& line, bool is_secondary, double em, Panel& panel) {
  constexpr int kStrokes[] = {Stroke::medium, Stroke::wide,           Stroke::thick,
                              Stroke::thin,   Stroke::dashed,         Stroke::dotted,
                              Stroke::thin,   Stroke::large_dots + 1, Stroke::large_dots + 3};
  const int stroke = kStrokes[static_cast<std::size_t>(line.style)];
  add_band(line.low, line.high, {line.colour, {}, true}, panel);
  if (line.points.empty()) return;
  if (line.style == LineStyle::large_dots || line.style == LineStyle::small_dots) {
    if (Curve curve = dots(line.points, stroke, line.colour); !curve.points.empty())
      panel.curves.push_back(std::move(curve));
    return;
  }
  if (line.style == LineStyle::area) {
    Area& area = panel.areas.emplace_back(Area{line.colour, {{line.points.front().x, 0}}});
    area.corners.append_range(line.points);
    area.corners.push_back({line.points.back().x, 0});
  }
  // The outline of an area shows a peak without width, and the part that another area hides.
  const int colour = line.colour == Palette::pale_orange ? Hue::in_producer : line.colour;
  if (is_secondary)
    panel.curves.push_back({stroke, colour, without_floor(line.points)});
  else
    add_curve({stroke, colour, line.points}, em / 3, panel);
}

// The label of one of several lines can move along the part with its height. Further away, its figure would seem to
// be that of another peak.
Points anchors_of(const LineLabel& label, const ChartLine& line, bool is_one_of_several, const LabelPlacer& placer) {
  Points anchors = placer.anchors_along(line.points, line.colour);
  if (!label.at) return anchors;
  const Curve::Point at = *label.at;
  const bool can_move = is_one_of_several && !label.has_dot && line.style != LineStyle::area;
  const auto has_its_height = [&](const Curve::Point& point) { return std::abs(point.y - at.y) <= at.y / 4; };
  const auto others = std::stable_partition(anchors.begin(), anchors.end(), has_its_height);
  anchors.erase(can_move ? others : anchors.begin(), anchors.end());
  anchors.insert(anchors.begin(), at);
  return anchors;
}

// Of two areas, each has its label on its outer side. At a common peak, the producer's area is the left one, because
// records wait there before they are lag.
double lean_of(const LineLabel& label, const ChartLine& line, const ChartPanel& content) {
  // The labels of the slowest record and of its line avoid each other.
  const LineLabel &first = line.labels.front(), &last = line.labels.back();
  if (first.has_dot && first.at && !last.has_dot && last.at)
    return (last.at->x < first.at->x) == label.has_dot ? 1 : -1;
  if (line.style == LineStyle::area && &label != &first) return 1;  // it names a fall
  if (line.style != LineStyle::area) return is_beside_lag(line, content) ? 1 : 0;
  for (const ChartLine& other : content.lines) {
    if (&other == &line || other.style != LineStyle::area || line.points.empty()) continue;
    const double distance = peak_of(line.points).x - peak_of(other.points).x;
    if (std::abs(distance) > (line.points.back().x - line.points.front().x) / 30) return distance;
    return line.colour == Palette::pale_orange ? -1 : 1;
  }
  return 0;
}

// A label with a point has fewer places than one along a line, so it chooses first. Equal dots share their label.
void add_line_labels(const ChartPanel& content, LabelPlacer& placer, Panel& panel) {
  std::set<std::pair<double, std::string>> dot_labels;
  for (const bool has_point : {true, false})
    for (auto line = content.lines.rbegin(); line != content.lines.rend(); ++line)
      for (const LineLabel& label : line->labels) {
        if (label.at.has_value() != has_point) continue;
        if (label.at && label.has_dot && !dot_labels.emplace(label.at->x, label.text).second) continue;
        placer.add(label.text, line->colour,
                   line->colour == Palette::pale_orange ? TextLabel::Style::plain : TextLabel::Style::bold,
                   anchors_of(label, *line, content.lines.size() > 1, placer), lean_of(label, *line, content));
        panel.stated.push_back(label.figure);
      }
}

void draw_panel(const ChartPanel& content, const std::vector<double>& verticals, const Axis& x, double width,
                double lines, Panel& panel) {
  const Axis y = panel.y.value_or(Axis{});
  const double em = x.logarithmic ? 0 : (x.high - x.low) / width;
  const auto at_share = [&](double share) {
    return y.logarithmic ? y.low * std::pow(y.high / y.low, share) : std::lerp(y.low, y.high, share);
  };
  for (const ChartBand& band : content.bands)
    for (const TimeBar& period : band.periods) {
      const double left = std::min(period.begin, x.high - em / 4);
      panel.boxes.push_back({left, std::max(period.end, left + em / 4), y.low, at_share(band.height), band.colour});
    }
  for (const double at : verticals) {
    double bottom = y.low;  // the areas are in front
    for (const ChartLine& line : content.lines)
      if (line.style == LineStyle::area) bottom = std::max(bottom, highest(part_of_line(line.points, at - em / 9, at)));
    panel.guides.push_back({Stroke::hairline, Palette::grey, {{at, bottom}, {at, y.high}}});
  }
  for (const ChartBound& bound : content.bounds)
    if (bound.value < y.high)
      panel.guides.push_back({Stroke::thin_dashes, Palette::dark_grey, {{x.low, bound.value}, {x.high, bound.value}}});
  for (const ChartLine& line : content.lines) draw_line(line, is_beside_lag(line, content), em, panel);
  // The area of the producer shows through that of the lag.
  if (panel.areas.size() > 1 && panel.areas.front().colour == Palette::pale_orange)
    panel.areas.push_back({Palette::pale_orange, panel.areas.front().corners, true});
  for (const ChartLine& line : content.lines)
    for (const LineLabel& label : line.labels)
      if (label.at && label.has_dot)
        panel.curves.push_back(dots({*label.at}, Stroke::large_dots + 1, ink_of(line.colour)));
  LabelPlacer placer{panel, x, y, width, lines};
  add_line_labels(content, placer, panel);
  for (const ChartBand& band : content.bands) {
    const TimeBar& widest = *std::ranges::max_element(
        band.periods, [](const auto& a, const auto& b) { return a.end - a.begin < b.end - b.begin; });
    Points anchors;
    for (const double at : {(widest.begin + widest.end) / 2, widest.begin, widest.end})
      for (const double share : {0.85, 0.6, 0.35}) anchors.push_back({at, at_share(share * band.height)});
    placer.add(band.label, band.colour, TextLabel::Style::plain, anchors);
  }
  for (const ChartBound& bound : content.bounds) {
    Points anchors;
    for (double column = 0; column < width; column += width / 12)
      anchors.push_back({x.logarithmic ? x.low * std::pow(x.high / x.low, column / width) : x.low + column * em,
                         std::min(bound.value, y.high)});
    if (!bound.label.empty())
      placer.add(bound.label + (bound.value < y.high ? "" : " (far above the axis)"), Palette::dark_grey,
                 TextLabel::Style::plain, anchors);
  }
  if (content.lines.empty())
    placer.add("no data", Palette::dark_grey, TextLabel::Style::plain, {{x.low, at_share(0.1)}});
}

// Whether a label in the first panel of each column states the last figure above that column.
bool repeats_last_figure(const Chart& chart) {
  for (std::size_t i = 0; i < chart.columns.size(); ++i) {
    const std::vector<Caption>& figures = chart.columns[i].figures;
    if (figures.size() < 3) return false;
    bool is_stated = false;
    for (const ChartLine& line : chart.rows.front().panels[i].lines)
      for (const LineLabel& label : line.labels)
        is_stated = is_stated || label.figure.figure == figures.back().figure.figure;
    if (!is_stated) return false;
  }
  return true;
}

// Returns the slide with its header, and with empty panels for the first `rows` plots. These panels come last.
Slide frame_of(const Chart& chart, Slide slide, const LeadingRow& leading, std::size_t rows) {
  const bool has_time_axis = rows > 0 && !chart.rows.front().percentiles;
  slide.left = std::max(leading.margin, has_time_axis ? header_margin(chart.columns) : 0);
  std::vector<Panel> plots;
  for (std::size_t i = 0; i < rows; ++i)
    for (std::size_t column = 0; column < chart.columns.size(); ++column)
      plots.push_back(
          {.x = chart.rows[i].percentiles, .y = chart.rows[i].y, .caption = column == 0 ? chart.rows[i].heading : ""});
  slide.panels = plots;
  slide.panels.push_back({.rows = {{0, ""}}, .framed = false});
  const double width = label_width(slide);
  const std::vector<Panel> first = leading.panels ? leading.panels(chart.x, width) : std::vector<Panel>{};
  const std::vector<Panel> header = has_time_axis ? header_strips(chart.columns, chart.x, width) : std::vector<Panel>{};
  std::vector<ChartColumn> columns = chart.columns;
  if (rows > 0 && repeats_last_figure(chart))
    for (ChartColumn& column : columns) column.figures.pop_back();
  slide.panels = figure_strips(columns, width);
  for (const std::vector<Panel>* row :
       {leading.has_time_axis ? &header : &first, leading.has_time_axis ? &first : &header, &std::as_const(plots)})
    slide.panels.append_range(*row);
  return slide;
}

}  // namespace
}  // namespace chart_drawing

Slide slide_of(const Chart& chart, Slide blank, const LeadingRow& leading) {
  using namespace chart_drawing;
  blank.subheading = chart.subheading;
  blank.captions = chart.captions;
  blank.remark = chart.remark;
  blank.advice = chart.advice;
  blank.x = chart.x;
  blank.columns = chart.columns.size();
  blank.zoom = std::min(1.0, blank.shape);
  std::size_t rows = chart.rows.size();
  // Three panels are too flat below a high header.
  constexpr std::size_t kFewHeaderItems = 3;
  for (const ChartColumn& column : chart.columns)
    if (leading.panels && rows > 1 && column.faults.size() + column.causes.size() > kFewHeaderItems) rows = 1;
  while (leading.panels && rows > 1 && spare_lines(frame_of(chart, blank, leading, rows)) < -1) --rows;
  if (!leading.has_time_axis && rows == 1 && spare_lines(frame_of(chart, blank, leading, rows)) < -1) rows = 0;
  Slide slide = frame_of(chart, blank, leading, rows);
  // The text shrinks only if the panels have no space otherwise.
  while (spare_lines(slide) < 0 && is_legible(slide)) {
    blank.zoom *= 0.97;
    slide = frame_of(chart, blank, leading, rows);
  }
  const double width = label_width(slide), lines = panel_lines(slide);
  Panel* panel = slide.panels.data() + slide.panels.size() - rows * slide.columns;
  for (std::size_t i = 0; i < rows; ++i)
    for (std::size_t column = 0; column < slide.columns; ++column) {
      const ChartRow& row = chart.rows[i];
      std::vector<double> verticals =
          row.percentiles ? std::vector<double>{} : header_times(chart.columns[column], chart.x, width);
      if (row.percentiles)
        for (const Tick& tick : row.percentiles->ticks) verticals.push_back(tick.at);
      draw_panel(row.panels[column], verticals, row.percentiles.value_or(chart.x), width, lines, *panel++);
    }
  return slide;
}

// The gaps keep gnuplot from joining the dots.
Curve dots(const Points& points, int kind, int colour) {
  Curve curve{kind, colour, {}};
  for (const Curve::Point& point : points)
    if (!std::isnan(point.y)) curve.points.insert(curve.points.end(), {point, {point.x, std::nan("")}});
  return curve;
}

void add_band(const Points& lower, const Points& upper, const Area& style, Panel& panel) {
  for (std::size_t low = 0, up = 0; low < lower.size(); ++low, ++up) {
    Area area = style;
    for (; low < lower.size() && !std::isnan(lower[low].y); ++low) area.corners.push_back(lower[low]);
    std::ranges::reverse(area.corners);
    for (; up < upper.size() && !std::isnan(upper[up].y); ++up) area.corners.push_back(upper[up]);
    if (area.corners.size() > 2) panel.areas.push_back(std::move(area));
  }
}

}  // namespace kafkasim::sim
