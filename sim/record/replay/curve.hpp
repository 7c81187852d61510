// A value over time, compressed to few points. Linear interpolation between the points stays close to the recorded
// values.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim::page {

class Curve {
 public:
  struct Point {
    std::int64_t at = 0;  // ns
    std::int64_t value = 0;
    bool exact = false;  // an end of a plateau, which is kept at any tolerance
  };

  /// A plateau is a period longer than `min_plateau` in which the value is constant. Both of its ends are exact,
  /// because users compare numbers there. Faster steps become a slope. `min_plateau` grows if a curve has many
  /// plateaus.
  explicit Curve(Duration min_plateau) : min_plateau_{std::max<std::int64_t>(min_plateau.count(), 100'000)} {}

  void add(Instant at, std::int64_t value);
  bool empty() const { return points_.empty(); }
  std::int64_t last() const { return points_.empty() ? 0 : points_.back().value; }
  std::int64_t max() const { return max_; }
  /// Returns few points that deviate from the recorded ones by at most `tolerance`. The last value is extended to
  /// `end`.
  std::vector<Point> compressed(std::int64_t tolerance, Instant end) const;

 private:
  static void add_plateau(std::vector<Point>& points, std::int64_t until);

  std::int64_t min_plateau_;
  int plateaus_ = 0;
  std::int64_t max_ = 0;
  std::int64_t tolerance_ = 0;  // of the compression applied so far
  std::vector<Point> points_;
};

}  // namespace kafkasim::sim::page
