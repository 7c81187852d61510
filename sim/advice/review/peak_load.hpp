// The load at which a review tests producers whose rates have steps: the highest one that lasts, and the bursts above
// it. Rates are in records per second, and times in seconds.
#pragma once

#include <cstddef>
#include <set>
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
  /// The times in which the load is higher: the one with the most records and the highest one, for the sum and for each
  /// reader. Each has a profile for each producer, which begins at 0.
  std::vector<std::vector<LoadProfile>> bursts;
};

/// Each set of `readers` has the indices of the profiles whose records one group gets. Its own peak can come at another
/// time than that of the sum.
PeakLoad peak_load(std::span<const LoadProfile> profiles, const std::set<std::set<std::size_t>>& readers);

}  // namespace kafkasim::sim
