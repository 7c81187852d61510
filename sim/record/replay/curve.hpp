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
  /// because users compare numbers there. Faster steps become a slope. `min_plateau` is raised to at least 100 us, and
  /// doubles after every 400 plateaus.
  explicit Curve(Duration min_plateau) : min_plateau_{std::max<std::int64_t>(min_plateau.count(), 100'000)} {}

  /// Records that the value is `value` from `at` on. Call it in the order of time. If `at` is not after the last point,
  /// the value replaces that point's value. A curve that reaches 16,384 points is compressed with some loss.
  void add(Instant at, std::int64_t value);
  /// The latest value, or 0 if the curve is empty.
  std::int64_t last() const { return points_.empty() ? 0 : points_.back().value; }
  /// The largest value that was ever added, and at least 0.
  std::int64_t max() const { return max_; }
  /// Returns few points that deviate from the stored ones by at most `tolerance`, in the unit of the values. The error
  /// of any compression by add() comes on top of that. The last value is extended to `end`.
  std::vector<Point> compressed(std::int64_t tolerance, Instant end) const;

 private:
  static void add_plateau(std::vector<Point>& points, std::int64_t until);

  std::int64_t min_plateau_;  // ns
  int plateaus_ = 0;
  std::int64_t max_ = 0;
  std::int64_t tolerance_ = 0;  // of the compression applied so far
  std::vector<Point> points_;
};

}  // namespace kafkasim::sim::page
