#include "sim/common/util/edge_search.hpp"

#include <cmath>
#include <set>

namespace kafkasim::sim {
namespace {

std::set<std::size_t> positions_of_first_steps(std::span<const double> numbers) {
  const double low = numbers.front(), high = numbers.back();
  // std::sqrt is exact on every platform, unlike std::pow. Three square roots give the eighth root.
  static_assert(kBoundarySteps == 9);
  const double factor = needs_geometric_steps(low, high) ? std::sqrt(std::sqrt(std::sqrt(high / low))) : 0;
  std::set<std::size_t> positions{0, numbers.size() - 1};
  std::size_t position = 0;
  double target = low;
  for (std::size_t step = 1; step + 1 < kBoundarySteps; ++step) {
    target = factor > 0 ? target * factor : target + (high - low) / (kBoundarySteps - 1);
    while (position + 1 < numbers.size() && numbers[position + 1] - target <= target - numbers[position]) ++position;
    positions.insert(position);
  }
  return positions;
}

}  // namespace

std::map<std::size_t, bool> search_edges(std::span<const double> numbers,
                                         const std::function<bool(std::size_t position)>& fails) {
  std::map<std::size_t, bool> outcomes;
  if (numbers.empty()) return outcomes;
  std::size_t previous = 0;
  for (const std::size_t position : positions_of_first_steps(numbers)) {
    const bool outcome = outcomes[position] = fails(position);
    if (outcome != outcomes[previous])
      for (std::size_t low = previous, high = position; high - low > 1;) {
        const std::size_t middle = (low + high) / 2;
        outcomes[middle] = fails(middle);
        (outcomes[middle] == outcome ? high : low) = middle;
      }
    previous = position;
  }
  return outcomes;
}

}  // namespace kafkasim::sim
