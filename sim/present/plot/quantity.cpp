#include "sim/present/plot/quantity.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>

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
