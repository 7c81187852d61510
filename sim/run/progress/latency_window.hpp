// The latencies that a growing histogram has gained between two points in time.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

class LatencyHistogram;

class LatencyWindow {
 public:
  /// The window then has the values that were added since the previous call.
  void advance(const LatencyHistogram& histogram);

  std::int64_t count() const { return count_; }
  /// The value at the nearest rank, with the precision of the histogram. An empty window has none.
  std::optional<Duration> percentile(std::int64_t percent) const;
  /// The smallest value has the rank 1.
  std::optional<Duration> at_rank(std::int64_t rank) const;

 private:
  struct Bucket {
    std::int64_t index, count;  // see LogLinearAxis
  };

  std::vector<Bucket> all_, added_;
  std::int64_t total_ = 0, count_ = 0;  // of the values in all_ and in added_
  Duration max_{};
};

}  // namespace kafkasim::sim
