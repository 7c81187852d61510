// A value over time in few points: read between them by linear interpolation it stays close to the truth.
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
    bool exact = false;  // an end of a rest: kept whatever the tolerance
  };

  /// Where the value rests for longer than `rest`, both ends of that piece are exact: there a reader compares figures.
  /// Faster steps become a slope. A value that rests again and again is told less closely: only longer rests count.
  explicit Curve(Duration rest) : rest_{std::max<std::int64_t>(rest.count(), 100'000)} {}

  void add(Instant at, std::int64_t value);
  bool empty() const { return points_.empty(); }
  std::int64_t last() const { return points_.empty() ? 0 : points_.back().value; }
  std::int64_t most() const { return most_; }
  /// The fewest points, the last one at `end`, that no step is further away from than `tolerance`.
  std::vector<Point> thinned(std::int64_t tolerance, Instant end) const;

 private:
  static void hold(std::vector<Point>& points, std::int64_t until);

  std::int64_t rest_;
  int rests_ = 0;
  std::int64_t most_ = 0;
  std::int64_t tolerance_ = 0;  // of the points so far
  std::vector<Point> points_;
};

}  // namespace kafkasim::sim::page
