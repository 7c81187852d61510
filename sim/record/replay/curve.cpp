#include "sim/record/replay/curve.hpp"

#include <algorithm>
#include <limits>

namespace kafkasim::sim::page {
namespace {

constexpr std::int64_t kStepWidth = 10'000;         // nanoseconds that the step at the end of a plateau takes
constexpr std::size_t kMaxPoints = 16'384;          // a curve that reaches this size is compressed during the run
constexpr std::int64_t kToleranceDivisor = 10'000;  // the first tolerance is the maximum value divided by this
constexpr int kPlateausPerLength = 400;             // after this many plateaus, the minimum length doubles

// Swinging door compression: drops each point that is within `tolerance` of the line between the points that are kept.
std::vector<Curve::Point> swing_door(const std::vector<Curve::Point>& points, std::int64_t tolerance) {
  constexpr double kOpen = std::numeric_limits<double>::infinity();
  std::vector<Curve::Point> kept{points.front()};
  double low = -kOpen, high = kOpen;
  const auto slope = [&](const Curve::Point& to, std::int64_t shift) {
    const Curve::Point& from = kept.back();
    return static_cast<double>(to.value + shift - from.value) /
           static_cast<double>(std::max<std::int64_t>(to.at - from.at, 1));
  };
  const auto keep = [&](const Curve::Point& point) {
    if (kept.back().at != point.at) kept.push_back(point);
    low = -kOpen, high = kOpen;
  };
  for (std::size_t i = 1; i < points.size(); ++i) {
    const double direct = slope(points[i], 0);
    if (direct < low || direct > high) keep(points[i - 1]);
    low = std::max(low, slope(points[i], -tolerance));
    high = std::min(high, slope(points[i], tolerance));
    if (points[i].exact) keep(points[i]);
  }
  keep(points.back());
  return kept;
}

}  // namespace

void Curve::add_plateau(std::vector<Point>& points, std::int64_t until) {
  points.back().exact = true;
  points.push_back({until, points.back().value, true});
}

void Curve::add(Instant at, std::int64_t value) {
  const std::int64_t now = nanoseconds(at);
  max_ = std::max(max_, value);
  if (!points_.empty()) {
    if (points_.back().value == value) return;
    if (now <= points_.back().at) {
      points_.back().value = value;
      return;
    }
    if (now - points_.back().at > min_plateau_) {
      add_plateau(points_, now - kStepWidth);
      if (++plateaus_ % kPlateausPerLength == 0) min_plateau_ *= 2;
    }
  }
  points_.push_back({now, value});
  if (points_.size() < kMaxPoints) return;
  do {
    tolerance_ = std::max(2 * tolerance_, max_ / kToleranceDivisor + 1);
    points_ = swing_door(points_, tolerance_);
  } while (points_.size() > kMaxPoints / 2 && tolerance_ < max_);
}

std::vector<Curve::Point> Curve::compressed(std::int64_t tolerance, Instant end) const {
  if (points_.empty()) return {};
  std::vector<Point> points = points_;
  if (points.back().at < nanoseconds(end)) add_plateau(points, nanoseconds(end));
  return swing_door(points, tolerance);
}

}  // namespace kafkasim::sim::page
