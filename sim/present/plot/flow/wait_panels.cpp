#include "sim/present/plot/flow/wait_panels.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include "sim/present/plot/line_styles.hpp"

namespace kafkasim::sim {
namespace {

// Lines of text, one below the other.
struct TextBlock {
  std::vector<std::string> lines;
  int colour = Palette::black;
  TextLabel::Style style = TextLabel::Style::plain;
};

// Finds places for texts in a panel whose curves are complete.
class LabelPlacer {
 public:
  LabelPlacer(PanelScale scale, Panel& panel)
      : scale_{scale}, panel_{panel}, top_{panel.y.value_or(Axis{}).high}, line_{top_ / scale.lines} {}

  double width_of(const TextBlock& text) const {
    double widest = 0;
    for (const std::string& line : text.lines) widest = std::max(widest, width_of(line, text.style));
    return widest;
  }
  double line_height() const { return line_; }
  double top() const { return top_; }

  // Each place is the left end and the middle of the text. The first one with the fewest collisions gets the text.
  // Returns false, and adds nothing, if the text would cross `avoided` or any other mark.
  bool add(const TextBlock& text, std::span<const Curve::Point> places, const Points* avoided = nullptr) {
    const double width = width_of(text), half = line_ * static_cast<double>(text.lines.size()) / 2;
    Curve::Point best{};
    int fewest = INT32_MAX;
    for (Curve::Point place : places) {
      const double inside =
          std::max(scale_.x.low + scale_.em / 4, std::min(place.x, scale_.x.high + scale_.em - width));
      const int moved = std::abs(inside - place.x) > scale_.em / 2 ? 1 : 0;
      place = {inside, std::max(half, std::min(place.y, top_ - half))};
      const Box box{place.x, place.x + width, place.y - half, place.y + half};
      const int count = moved + collisions(box) + (avoided != nullptr && crosses(*avoided, box) ? 2 : 0);
      if (count >= fewest) continue;
      fewest = count;
      best = place;
    }
    if (avoided != nullptr && fewest > 1) return false;
    for (std::size_t i = 0; i < text.lines.size(); ++i)
      panel_.labels.push_back(
          {best.x, best.y + half - line_ * (static_cast<double>(i) + 0.5), text.lines[i], text.colour, text.style});
    return true;
  }

 private:
  double width_of(const std::string& line, TextLabel::Style style) const {
    return text_width(line) * scale_.em * (style == TextLabel::Style::bold ? kBoldWidth : 1);
  }

  static bool crosses(const Points& line, const Box& box) {
    const Points part = part_of_line(line, box.left, box.right);
    for (std::size_t i = 1; i < part.size(); ++i)
      if (std::fmin(part[i - 1].y, part[i].y) < box.top && std::fmax(part[i - 1].y, part[i].y) > box.bottom)
        return true;
    return false;
  }

  // A text on another text or on the lag is worse than one on a line.
  int collisions(const Box& box) const {
    const auto overlaps = [&](double left, double right) { return left < box.right && right > box.left; };
    int count = 0;
    for (const TextLabel& label : panel_.labels)
      if (overlaps(label.x, label.x + width_of(label.text, label.style)) && label.y + line_ / 2 > box.bottom &&
          label.y - line_ / 2 < box.top)
        count += 20;
    for (const Box& band : panel_.boxes)
      count += band.colour != Hue::start_up && overlaps(band.left, band.right) ? 4 : 0;
    for (const Curve& curve : panel_.curves) count += crosses(curve.points, box) ? 6 : 0;
    for (const Curve& guide : panel_.guides) count += crosses(guide.points, box) ? 2 : 0;
    for (const Mark& mark : panel_.marks) count += overlaps(mark.begin, mark.begin) ? 1 : 0;
    for (const Area& area : panel_.areas)
      if (area.colour == Hue::in_log && highest(part_of_line(area.corners, box.left, box.right)) > box.bottom)
        count += 8;
    return count;
  }

  PanelScale scale_;
  Panel& panel_;
  double top_, line_;
};

struct BandStyle {
  int colour = 0, ink = 0;
  std::vector<std::string> lines;
};

// Records that still wait at the end are in the line of the age, so they get no band.
BandStyle band_style(const FlowData::Outcome& outcome) {
  if (outcome.kind == "blocked") return {Palette::pale_orange, Palette::brown, {"send()", "blocked"}};
  if (outcome.kind == "lost") return {Palette::light_red, Hue::lost, {"send time", "of lost", "records"}};
  if (!outcome.never_arrives() || outcome.still_waits) return {};
  return {Palette::pale_vermilion,
          Hue::lost,
          {"send time", outcome.kind == "failed" ? "of failed" : "of missing", "records"}};
}

// Returns the widest part of the band, which is empty if the band is not on the axis.
Box draw_band(const FlowData::Outcome& outcome, int colour, PanelScale scale, Panel& panel) {
  const Axis y = panel.y.value_or(Axis{});
  Box widest;
  for (const Mark& time : outcome.times) {
    if (time.end <= scale.x.low || time.begin >= scale.x.high) continue;
    const double left = std::min(std::max(time.begin, scale.x.low), scale.x.high - scale.em / 4);
    // Failed sends often lie within a blocked time, so that band is lower.
    const Box& part =
        panel.boxes.emplace_back(Box{left, std::min(std::max(time.end, left + scale.em / 4), scale.x.high), 0,
                                     outcome.kind == "blocked" ? y.high / 3 : y.high, colour});
    if (part.right - part.left > widest.right - widest.left) widest = part;
  }
  return widest;
}

void label_band(const Box& band, BandStyle style, PanelScale scale, Panel& panel) {
  LabelPlacer placer{scale, panel};
  TextBlock text{style.lines, style.ink};
  TextBlock one_line{{style.lines[0]}, style.ink};
  for (std::size_t i = 1; i < style.lines.size(); ++i) one_line.lines[0] += " " + style.lines[i];
  if (placer.width_of(one_line) + scale.em < band.right - band.left) text = one_line;
  const double width = placer.width_of(text), pad = scale.em / 3;
  const bool is_inside = width + 2 * pad < band.right - band.left;
  if (is_inside && style.ink == Hue::lost) text.colour = Palette::black;
  Points places;
  for (const double share : {0.75, 0.5, 0.25})
    for (const double left :
         is_inside ? std::array{band.left + pad, band.right - pad - width, (band.left + band.right - width) / 2}
                   : std::array{band.left - pad - width, band.right + pad, band.right + 3 * pad})
      places.push_back({left, band.top * share});
  placer.add(text, places);
}

// The area lies between the line and 0. Its corners keep the order of the line.
void add_area(const Points& line, int colour, Panel& panel) {
  if (line.empty()) return;
  Area& area = panel.areas.emplace_back(Area{colour, {{line.front().x, 0}}});
  area.corners.insert(area.corners.end(), line.begin(), line.end());
  area.corners.push_back({line.back().x, 0});
}

Curve::Point peak_of(const Points& line) {
  Curve::Point peak{};
  for (const Curve::Point& point : line) peak = point.y > peak.y ? point : peak;
  return peak;
}

// Replaces a line that jumps up and down all the time by its highest point in each step. It would look like a barcode.
Points without_jitter(const Points& line, PanelScale scale) {
  double travel = 0;
  for (std::size_t i = 1; i < line.size(); ++i) travel += std::abs(line[i].y - line[i - 1].y);
  const double steps = (scale.x.high - scale.x.low) / scale.em;
  if (travel <= steps * highest(line)) return line;
  Points upper;
  for (const Curve::Point& point : line)
    if (upper.empty() || std::floor(point.x / scale.em) > std::floor(upper.back().x / scale.em))
      upper.push_back(point);
    else if (point.y > upper.back().y)
      upper.back() = point;
  upper.insert(upper.begin(), {line.front().x, upper.front().y});
  upper.push_back({line.back().x, upper.back().y});
  return upper;
}

// The label stands in the widest part of the area if it fits there, or beside its top. Returns false if neither is
// free.
bool label_producer_area(const Points& line, PanelScale scale, Panel& panel) {
  LabelPlacer placer{scale, panel};
  const TextBlock text{{"in the", "producer"}, Palette::brown};
  const double width = placer.width_of(text), height = placer.line_height();
  const Curve::Point peak = peak_of(line);
  Points places;
  for (double right = peak.x - scale.em / 2; right - width > scale.x.low && places.size() < 8; right -= 2 * scale.em)
    if (const Points below = part_of_line(line, right - width, right);
        !below.empty() && below.front().y > height && below.back().y > 2 * height)
      places.push_back({right - width, height * 1.1});
  for (const double left : {peak.x - width - scale.em, peak.x + scale.em / 2})
    for (const double y : {peak.y, peak.y + height, peak.y / 2}) places.push_back({left, y});
  return placer.add(text, places, &line);
}

// Some records are always on their way.
double usual_level(const PlotRow& row, double peak) { return std::max(peak / 12, row.shape == Shape::age ? 0.1 : 20); }

}  // namespace

void label_peak(const DataLine& line, const std::string& prefix, int colour, PanelScale scale, Panel& panel) {
  const Figure figure = line.value != nullptr ? line.value->figure : Figure::none;
  const bool is_time = figure != Figure::none && row_of(figure).is_time();
  const double amount = figure == Figure::none ? -1 : static_cast<double>(line.value->amount) / (is_time ? 1e9 : 1);
  const Points drawn = part_of_line(line.points, std::max(scale.x.low, line.flow->start_up_end), scale.x.high);
  Curve::Point peak = peak_of(drawn);
  bool has_figure = std::abs(peak.y - amount) <= amount / 50;
  // The age of records that still wait at the end can exceed the figure, which has only finished ones.
  for (const Curve::Point& point : drawn)
    if (!has_figure && is_time && std::abs(point.y - amount) <= amount / 500)
      std::tie(peak, has_figure) = std::pair{point, true};
  // On the scale of another column, a short wait is a flat line.
  if (prefix.empty() && (!has_figure || peak.y < panel.y.value_or(Axis{}).high / 50)) return;
  if (has_figure) panel.stated.push_back(*line.value);
  const std::string number = has_figure ? amount_text(figure, line.value->amount) : "";
  const TextBlock text{
      {prefix + (prefix.empty() || number.empty() ? "" : " ") + number}, colour, TextLabel::Style::bold};
  LabelPlacer placer{scale, panel};
  const double width = placer.width_of(text), above = peak.y + 0.6 * placer.line_height(), pad = scale.em / 2;
  placer.add(text, std::array<Curve::Point, 7>{{{peak.x + pad, above},
                                                {peak.x - pad - width, above},
                                                {peak.x - width / 2, above},
                                                {peak.x + 2 * pad, peak.y},
                                                {peak.x - 2 * pad - width, peak.y},
                                                {peak.x + pad, above + placer.line_height()},
                                                {peak.x - pad - width, above + placer.line_height()}}});
}

void draw_age(const DataLine& line, PanelScale scale, Panel& panel) {
  std::vector<std::pair<Box, BandStyle>> bands;
  for (const FlowData::Outcome& outcome : line.flow->outcomes)
    if (const BandStyle style = band_style(outcome); style.colour != 0)
      if (const Box band = draw_band(outcome, style.colour, scale, panel); band.right > band.left)
        bands.emplace_back(band, style);
  panel.curves.push_back({Stroke::medium, Hue::latency, line.points});
  label_peak(line, "", Hue::latency, scale, panel);
  for (const auto& [band, style] : bands) label_band(band, style, scale, panel);
}

void draw_waiting_records(const DataLine& line, PanelScale scale, bool has_columns, Panel& panel,
                          std::vector<LegendEntry>& legend) {
  const double top = panel.y.value_or(Axis{}).high;
  const Points samples = line.flow->waiting_line(FlowData::in_producer, scale.x.low, scale.x.high);
  const Points in_producer = without_jitter(samples, scale);
  // Batches that pass through the producer all the time are no backlog of their own.
  const bool is_usual = in_producer.size() < samples.size() && highest(samples) < 2 * highest(line.points);
  const bool is_visible = highest(samples) > top / 12 && (!line.flow->is_group || (highest(samples) > 20 && !is_usual));
  if (is_visible || !line.flow->is_group) add_area(in_producer, Palette::pale_orange, panel);
  if (line.flow->is_group) {
    const Points lag = without_jitter(part_of_line(line.points, scale.x.low, scale.x.high), scale);
    add_area(lag, Hue::in_log, panel);
    // A group can process a backlog so quickly that its area has no width.
    panel.guides.push_back({Stroke::thin, Hue::in_log, lag});
    // The lag can hide the area behind it.
    const double at = peak_of(in_producer).x;
    if (is_visible && 2 * highest(part_of_line(lag, at - scale.em, at - scale.em / 2)) > highest(in_producer))
      panel.guides.push_back({Stroke::thin, Hue::in_producer, in_producer});
    label_peak(line, "lag", Palette::blue, scale, panel);
  }
  if (is_visible && (has_columns || !label_producer_area(in_producer, scale, panel)))
    add_once({Stroke::square, Palette::pale_orange, "in the producer"}, legend);
}

double end_of_waits(const PlotRow& row) {
  double peak = 0, end = 0;
  for (const DataLine& line : row.lines) peak = std::max({peak, highest(line.points), highest(line.high)});
  for (const DataLine& line : row.lines) {
    for (const Points* points : {&line.points, &line.high})
      for (std::size_t i = 0; i < points->size(); ++i)
        if ((*points)[i].y > usual_level(row, peak))
          end = std::max(end, (*points)[std::min(i + 1, points->size() - 1)].x);
    if (line.flow == nullptr) continue;
    for (const FlowData::Outcome& outcome : line.flow->outcomes)
      if (band_style(outcome).colour != 0 && !outcome.times.empty()) end = std::max(end, outcome.times.back().end);
  }
  return end;
}

}  // namespace kafkasim::sim
