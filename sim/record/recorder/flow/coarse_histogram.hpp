// A small histogram of latencies. Its buckets are at most 3 % wide, and its minimum and maximum are exact.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

class CoarseHistogram {
 public:
  /// Adds the `count` values first, first - spacing, and so on. A value below 0 counts as 0.
  void add_run(Duration first, Duration spacing, std::int64_t count);
  void merge(const CoarseHistogram& other);
  /// Adds `count` values with the distribution of `sample`, which is not empty unless `count` is 0.
  void add_copies(const CoarseHistogram& sample, std::int64_t count);

  std::int64_t count() const { return count_; }
  Duration max() const { return Duration{max_}; }
  /// The smallest value has the rank 1, and the largest the rank count().
  Duration at_rank(std::int64_t rank) const;

 private:
  std::int64_t& bucket(std::int64_t number);

  std::vector<std::int64_t> counts_;  // from the bucket `first_` on
  std::int64_t first_ = 0, count_ = 0, min_ = INT64_MAX, max_ = 0;
};

}  // namespace kafkasim::sim
