#include "sim/present/plot/quantity.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>
#include <utility>

namespace kafkasim::sim {

namespace {

// Vermilion comes last, because it also marks lost and skipped records.
constexpr int kCurveColours[] = {Palette::blue,  Palette::green, Palette::purple,   Palette::orange,
                                 Palette::black, Palette::sky,   Palette::vermilion};

}  // namespace

int Colours::of(const std::string& name) {
  const auto index = static_cast<std::size_t>(std::find(names_.begin(), names_.end(), name) - names_.begin());
  if (index == names_.size()) names_.push_back(name);
  return kCurveColours[index % std::size(kCurveColours)];
}

Colours client_colours(const std::vector<RunData>& runs) {
  Colours colours;
  std::set<std::string> names;
  for (const char* ending : {" acked", " delivered"})
    for (const RunData& run : runs)
      for (const Csv* series : {&run.throughput, &run.records})
        for (const std::string& name : clients_with_column(*series, ending)) {
          colours.of(name);
          names.insert(name);
          // The sum of a producer's instances has a curve of its own.
          names.insert(name.substr(0, name.find('/')));
        }
  return names.size() <= std::size(kCurveColours) ? colours : Colours{};
}

std::vector<std::string> clients_with_column(const Csv& series, std::string_view ending) {
  std::vector<std::string> names;
  for (const std::string& column : series.names)
    if (column.ends_with(ending)) names.push_back(column.substr(0, column.size() - ending.size()));
  return names;
}

Curve curve_of(const Csv& series, const std::string& column, int kind, int colour, double factor) {
  Curve result{kind, colour, {}};
  const std::size_t index = series.column(column);
  for (std::size_t row = 0; row < series.rows.size(); ++row)
    result.points.push_back({series.number(row, 0), series.number(row, index) * factor});
  return result;
}

void add_curve(Panel& panel, Curve curve, const std::string& label) {
  if (std::all_of(curve.points.begin(), curve.points.end(),
                  [](const Curve::Point& point) { return std::isnan(point.y); }))
    return;
  panel.legend.push_back({curve.kind, curve.colour, label});
  panel.curves.push_back(std::move(curve));
}

Curve without_short_gaps(Curve curve) {
  std::erase_if(curve.points, [](const Curve::Point& point) { return std::isnan(point.y); });
  std::vector<double> distances;
  for (std::size_t i = 1; i < curve.points.size(); ++i) distances.push_back(curve.points[i].x - curve.points[i - 1].x);
  if (distances.empty()) return curve;
  std::sort(distances.begin(), distances.end());
  const double limit = 4.5 * distances[(distances.size() - 1) / 2];
  for (const Curve::Point& point : std::exchange(curve.points, {})) {
    if (!curve.points.empty() && point.x - curve.points.back().x > limit)
      curve.points.push_back({point.x, std::nan("")});
    curve.points.push_back(point);
  }
  return curve;
}

Curve isolated_points(const Curve& curve) {
  Curve dots{Stroke::square, curve.colour, {}};
  const auto is_gap = [&](std::size_t i) { return i >= curve.points.size() || std::isnan(curve.points[i].y); };
  for (std::size_t i = 0; i < curve.points.size(); ++i)
    if (!is_gap(i) && (i == 0 || is_gap(i - 1)) && is_gap(i + 1))
      dots.points.insert(dots.points.end(), {curve.points[i], {curve.points[i].x, std::nan("")}});
  return dots;
}

QuantityPlot with_labels(QuantityPlot quantity, const RunData& run) {
  const auto replace = [&](std::string& text) {
    const std::string name = text.substr(0, text.find_first_of(" :"));
    const std::string label = run.label_of(name);
    if (label != name) text.replace(0, name.size(), label + (text[name.size()] == ' ' ? ":" : ""));
  };
  for (Panel& panel : quantity.panels) {
    for (LegendEntry& entry : panel.legend) replace(entry.text);
    for (std::string& note : panel.notes) replace(note);
  }
  return quantity;
}

double highest(const Curve& curve) {
  double maximum = 0;
  for (const Curve::Point& point : curve.points) maximum = std::fmax(maximum, point.y);
  return maximum;
}

double highest(const std::vector<Panel>& panels) {
  double maximum = 0;
  for (const Panel& panel : panels)
    for (const Curve& curve : panel.curves) maximum = std::max(maximum, highest(curve));
  return maximum;
}

std::vector<LegendEntry> take_legends(std::vector<Panel>& panels) {
  std::vector<LegendEntry> legend;
  for (Panel& panel : panels) {
    for (const LegendEntry& entry : panel.legend)
      if (std::none_of(legend.begin(), legend.end(), [&](const LegendEntry& other) {
            return other.text == entry.text && other.colour == entry.colour;
          }))
        legend.push_back(entry);
    panel.legend.clear();
  }
  return legend;
}

std::string subset_remark(std::size_t shown, std::size_t total, const char* noun) {
  return shown >= total ? "" : "the first " + std::to_string(shown) + " of " + std::to_string(total) + " " + noun;
}

}  // namespace kafkasim::sim
