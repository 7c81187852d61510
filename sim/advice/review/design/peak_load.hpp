// The load at which a review tests producers whose rates have steps. Rates are in records per second, and times in
// seconds.
//
// The lasting level is the highest rate that the producers together keep for kLeastPeakLength. A burst is a time with a
// higher rate. For example, 100/s for an hour, 300/s for 10 min and 900/s for 20 s have a lasting level of 300/s and
// one burst.
#pragma once

#include <cstddef>
#include <set>
#include <span>
#include <vector>

#include "core/base/time.hpp"
#include "sim/advice/review/design/load_profile.hpp"

namespace kafkasim::sim {

inline constexpr Duration kLeastPeakLength = 5min;

/// The load of each producer during one burst, in the order of the profiles. Its times begin at 0.
using LoadBurst = std::vector<LoadProfile>;

struct PeakLoad {
  /// The rate of each producer at the lasting level, in the order of the profiles. A producer that is idle at that time
  /// gets a low rate, so that the faults affect its records too.
  std::vector<double> rates;
  /// The burst with the most extra records and the burst with the highest rate, for all producers together and for the
  /// producers of each consumer group.
  std::vector<LoadBurst> bursts;
};

/// The producers whose records reach one consumer group, as indices of their profiles.
using ProducersOfGroup = std::set<std::size_t>;

/// `profiles` has one profile for each producer. `groups` is needed because the input of one consumer group can have
/// its peak at another time than the total load. Groups with the same producers count once.
PeakLoad peak_load(std::span<const LoadProfile> profiles, const std::set<ProducersOfGroup>& groups);

}  // namespace kafkasim::sim
