#include "sim/record/replay/curve.hpp"

#include <algorithm>
#include <limits>

namespace kafkasim::sim::page {
namespace {

constexpr std::int64_t kEdge = 10'000;       // ns: how steep a step after a rest is drawn
constexpr std::size_t kMostPoints = 16'384;  // a long run is thinned on the way
constexpr std::int64_t kFinest = 10'000;     // parts of the greatest value
constexpr int kMostRests = 400;              // of one length

// Seen from each point that is kept, all left-out ones lie in a door that swings no further than the tolerance.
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

void Curve::hold(std::vector<Point>& points, std::int64_t until) {
  points.back().exact = true;
  points.push_back({until, points.back().value, true});
}

void Curve::add(Instant at, std::int64_t value) {
  const std::int64_t now = nanoseconds(at);
  most_ = std::max(most_, value);
  if (!points_.empty()) {
    if (points_.back().value == value) return;
    if (now <= points_.back().at) {
      points_.back().value = value;
      return;
    }
    if (now - points_.back().at > rest_) {
      hold(points_, now - kEdge);
      if (++rests_ % kMostRests == 0) rest_ *= 2;
    }
  }
  points_.push_back({now, value});
  if (points_.size() < kMostPoints) return;
  do {
    tolerance_ = std::max(2 * tolerance_, most_ / kFinest + 1);
    points_ = swing_door(points_, tolerance_);
  } while (points_.size() > kMostPoints / 2 && tolerance_ < most_);
}

std::vector<Curve::Point> Curve::thinned(std::int64_t tolerance, Instant end) const {
  if (points_.empty()) return {};
  std::vector<Point> points = points_;
  if (points.back().at < nanoseconds(end)) hold(points, nanoseconds(end));
  return swing_door(points, tolerance);
}

}  // namespace kafkasim::sim::page
