#include "sim/present/plot/direct_labels.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace kafkasim::sim {
namespace {

constexpr double kSample = 2.2, kSampleGap = 0.5;    // ems
constexpr double kLabelHeight = 1.15;                // lines
constexpr double kCurveCost = 30, kLabelCost = 1e4;  // of a covered cell; a distance of one cell costs 1

// The panel as cells that are one em wide and one label high. Each has the cost of covering it.
class LabelGrid {
 public:
  LabelGrid(Axis x, Axis y, double width, double height)
      : x_{std::move(x)},
        y_{std::move(y)},
        columns_{std::max(1, static_cast<int>(width))},
        rows_{std::max(1, static_cast<int>(height / kLabelHeight))},
        costs_(static_cast<std::size_t>(columns_) * static_cast<std::size_t>(rows_)) {}

  Curve::Point cell_of(const Curve::Point& point) const {
    const double share = y_.logarithmic ? std::log(std::max(point.y, y_.low) / y_.low) / std::log(y_.high / y_.low)
                                        : (point.y - y_.low) / (y_.high - y_.low);
    return {(point.x - x_.low) / (x_.high - x_.low) * columns_, share * rows_};
  }

  Curve::Point point_of(double column, double row) const {
    const double share = row / rows_;
    return {x_.low + column / columns_ * (x_.high - x_.low),
            y_.logarithmic ? y_.low * std::pow(y_.high / y_.low, share) : y_.low + share * (y_.high - y_.low)};
  }

  void cover(const Curve::Point& from, const Curve::Point& to, double cost) {
    if (std::isnan(from.y + to.y)) return;
    const int steps = 1 + static_cast<int>(2 * std::min(1e3, std::abs(to.x - from.x) + std::abs(to.y - from.y)));
    for (int i = 0; i <= steps; ++i) {
      const double share = static_cast<double>(i) / steps;
      double& cell = at(from.x + share * (to.x - from.x), from.y + share * (to.y - from.y));
      cell = std::max(cell, cost);
    }
  }

  // Returns the first cell of the cheapest `length` adjacent ones near `anchor`, and covers them.
  Curve::Point take(double length, const Curve::Point& anchor) {
    Curve::Point best{0, 0.5};
    double lowest = HUGE_VAL;
    for (int row = rows_ - 1; row >= 0; --row)
      for (int column = 0; column == 0 || column + length <= columns_; ++column) {
        double cost =
            std::max({0.0, column - anchor.x, anchor.x - column - length}) + 2 * std::abs(row + 0.5 - anchor.y);
        for (int i = -1; i < length && cost < lowest; ++i) cost += at(column + i, row);
        if (cost >= lowest) continue;
        lowest = cost;
        best = {static_cast<double>(column), row + 0.5};
      }
    cover(best, {best.x + length, best.y}, kLabelCost);
    return best;
  }

 private:
  double& at(double column, double row) {
    const auto index = [](double value, int count) {
      return static_cast<std::size_t>(std::clamp(value, 0.0, count - 1.0));
    };
    return costs_[index(row, rows_) * static_cast<std::size_t>(columns_) + index(column, columns_)];
  }

  Axis x_, y_;
  int columns_, rows_;
  std::vector<double> costs_;
};

// The last of the highest points. A shaded part of the panel does not count if the curve has other points.
Curve::Point anchor_of(const Curve& curve, const Panel& panel) {
  const auto rank = [&](const Curve::Point& point) {
    return std::pair{panel.boxes.empty() || point.x > panel.boxes.front().right * 1.05, point.y};
  };
  Curve::Point best{0, -HUGE_VAL};
  for (const Curve::Point& point : curve.points)
    if (!std::isnan(point.y) && !(rank(point) < rank(best))) best = point;
  return best;
}

}  // namespace

void label_curves(Panel& panel, const Axis& x, double width, double height) {
  LabelGrid grid{x, panel.y.value_or(Axis{}), width, height};
  for (const Curve& curve : panel.curves)
    for (std::size_t i = 0; i < curve.points.size(); ++i) {
      const Curve::Point &point = curve.points[i], &before = curve.points[i == 0 ? 0 : i - 1];
      if (!std::isnan(point.y))
        grid.cover(grid.cell_of(std::isnan(before.y) ? point : before), grid.cell_of(point), kCurveCost);
    }
  for (const TextLabel& label : panel.labels) {
    const Curve::Point cell = grid.cell_of({label.x, label.y});
    grid.cover(cell, {cell.x + text_width(label.text), cell.y}, kLabelCost);
  }
  const std::vector<LegendEntry> legend = std::exchange(panel.legend, {});
  for (std::size_t i = 0; i < legend.size(); ++i) {
    if (legend[i].text.empty() || panel.curves[i].points.empty()) continue;
    const std::string text = elide_middle(legend[i].text, width * 0.7);
    const Curve::Point cell =
        grid.take(kSample + 2 * kSampleGap + text_width(text), grid.cell_of(anchor_of(panel.curves[i], panel)));
    const Curve::Point start = grid.point_of(cell.x + kSample + 2 * kSampleGap, cell.y);
    panel.curves.push_back(
        {legend[i].kind,
         legend[i].colour,
         {grid.point_of(cell.x + kSampleGap, cell.y), grid.point_of(cell.x + kSampleGap + kSample, cell.y)}});
    panel.labels.push_back({start.x, start.y, text});
  }
}

}  // namespace kafkasim::sim
