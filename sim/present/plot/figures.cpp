#include "sim/present/plot/figures.hpp"

#include <algorithm>
#include <cmath>

#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxNoteLines = 6, kMaxMetricFigures = 4;
constexpr std::string_view kAtTheEnd = " at the end";

std::string maximum_figure(const Points& points, double start_up, const char* unit) {
  const double peak = highest(points);
  Points later = points;
  std::erase_if(later, [&](const Curve::Point& point) { return point.x <= start_up || std::isnan(point.y); });
  if (start_up == 0 || later.empty() || highest(later) == peak) return "max " + value_text(peak, unit);
  return "max " + value_text(highest(later), unit) + " after start-up";
}

// Gives the last value, and a clear peak or dip. Lines that all return to their first value need only the latter.
std::string metric_figure(const PlotRow& row, const Points& points) {
  const char* unit = row.in_seconds ? "s" : "";
  double first = std::nan(""), low = HUGE_VAL, high = -HUGE_VAL;
  for (const Curve::Point& point : points) {
    if (std::isnan(first)) first = point.y;
    low = std::fmin(low, point.y);
    high = std::fmax(high, point.y);
  }
  const double last = points.back().y;
  if (std::isnan(last)) return "max " + value_text(high, unit);
  const double visible = (high - low) / 5;
  std::string extremes = low < std::min(first, last) - visible ? "min " + value_text(low, unit) : "";
  if (high > std::max(first, last) + visible)
    extremes += (extremes.empty() ? "max " : ", max ") + value_text(high, unit);
  bool returns = last == first;
  for (const DataLine& other : row.lines)
    if (std::abs(other.points.back().y - other.points.front().y) > 0) returns = false;
  if (!extremes.empty() && returns) return extremes;
  return value_text(last, unit) + std::string{kAtTheEnd} + (extremes.empty() ? "" : " (" + extremes + ")");
}

}  // namespace

std::vector<std::string> wrapped_items(const std::vector<std::string>& items, double width) {
  std::vector<std::string> lines;
  const auto add = [&](const std::string& text) {
    if (!lines.empty() && (text_width(lines.back() + " " + text) <= width || lines.size() == kMaxNoteLines))
      lines.back() += " " + text;
    else
      lines.push_back(text);
  };
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].empty()) continue;
    std::string item = items[i] + (i + 1 < items.size() && !items[i + 1].empty() ? ";" : "");
    while (text_width(item) > width) {
      std::size_t blank = 0;  // the last one that ends a phrase within the width
      for (const std::string_view space : {" (", ", ", "; ", " after"})
        if (const std::size_t at = item.rfind(space, elide_end(item, width).size() - 2); at != std::string::npos)
          blank = std::max(blank, at + space.find(' '));
      if (blank == 0 || text_width(item.substr(0, blank)) < width * 0.7)
        blank = item.rfind(' ', elide_end(item, width).size() - 2);
      if (blank == 0 || blank == std::string::npos) break;
      // A figure stays with its label.
      if (const std::size_t end = item.rfind("; ", blank); end != std::string::npos) blank = end + 1;
      // A number stays with its unit.
      if (const std::size_t before = item.rfind(' ', blank - 1);
          item[blank - 1] >= '0' && item[blank - 1] <= '9' && before != std::string::npos && before > 0)
        blank = before;
      add(item.substr(0, blank));
      item.erase(0, blank + 1);
    }
    add(item);
  }
  return lines;
}

double omitted_start_up(const PlotRow& row, const DataLine& line, const RunData& run) {
  if (line.flow != nullptr) return line.flow->start_up_end;
  return row.has_start_up && line.high.empty() ? start_up_end(run, line.client) : 0;
}

std::string figure_of(const PlotRow& row, const DataLine& line, const RunData& run, bool has_columns) {
  if (line.flow != nullptr || !line.high.empty() || row.by_partition || row.shape == Shape::offset) return line.figure;
  const bool has_quantities = LineVariety{row}.quantities;
  const double start_up = omitted_start_up(row, line, run);
  if (row.shape == Shape::level && line.value != nullptr)
    return labelled_amount(line.value->figure, line.value->amount) +
           (start_up > 0 && highest(line.points) > static_cast<double>(line.value->amount) ? " after start-up" : "");
  if (row.shape == Shape::level)
    return (line.secondary || has_quantities ? line.quantity + ": " : "") + maximum_figure(line.points, start_up, "");
  if (line.secondary) return "";
  if (row.shape == Shape::metric && (!has_quantities || row.lines.size() <= kMaxMetricFigures))
    return (has_quantities ? line.quantity + ": " : "") + metric_figure(row, line.points);
  if (row.shape == Shape::total)
    return (has_quantities || has_columns ? line.quantity + ": " : "") +
           value_text(line.value != nullptr ? static_cast<double>(line.value->amount) : line.points.back().y, "");
  return row.shape == Shape::latency ? maximum_figure(line.points, start_up, "s") : "";
}

std::vector<std::string> figure_notes(std::vector<std::string> figures, double width) {
  if (figures.size() > 1 && std::all_of(figures.begin(), figures.end(),
                                        [](const std::string& figure) { return figure.ends_with(kAtTheEnd); })) {
    for (std::string& figure : figures) figure.resize(figure.size() - kAtTheEnd.size());
    figures.back() += " (at the end)";
  }
  return wrapped_items(figures, width);
}

}  // namespace kafkasim::sim
