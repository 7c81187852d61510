// Finds the places in a range of numbers at which an outcome changes, with few tries.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <span>

namespace kafkasim::sim {

/// A search tries this many values first, the ends included.
inline constexpr std::size_t kBoundarySteps = 9;

/// Even steps over more than two orders of magnitude would leave out the small values.
inline bool needs_geometric_steps(double low, double high) { return low > 0 && high > 100 * low; }

/// Tries the first steps, and bisects between neighbours with different outcomes. `numbers` ascend. Returns whether
/// each tried position fails. `merge` repeats the search over stored runs, so its choices must not change.
std::map<std::size_t, bool> search_edges(std::span<const double> numbers,
                                         const std::function<bool(std::size_t position)>& fails);

}  // namespace kafkasim::sim
