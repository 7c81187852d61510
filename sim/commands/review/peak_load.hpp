// The load at which a review tests producers whose rates have steps: the highest one that lasts, and the bursts above
// it. Rates are in records per second, and times in seconds.
#pragma once

#include <span>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// A higher load that ends sooner is a burst.
inline constexpr Duration kLeastPeakLength = 5min;

/// The rate changes evenly from `from` to `to`.
struct LoadStep {
  double begin = 0, end = 0, from = 0, to = 0;
};
/// The steps of one producer, in order. Its rate is 0 outside of them.
using LoadProfile = std::vector<LoadStep>;

struct PeakLoad {
  /// For each profile, its rate when their sum is at its highest lasting level. A producer that is idle then gets a low
  /// rate, so that the faults meet its records.
  std::vector<double> rates;
  /// The burst with the most records and the highest one. Each has a profile for each producer, which begins at 0.
  std::vector<std::vector<LoadProfile>> bursts;
};

PeakLoad peak_load(std::span<const LoadProfile> profiles);

}  // namespace kafkasim::sim
