#include "core/base/stable_order.hpp"

#include <algorithm>
#include <numeric>

namespace kafkasim {

std::vector<std::size_t> sorting_swaps(std::size_t size, const void* context,
                                       bool (*less)(const void* context, std::size_t a, std::size_t b)) {
  std::vector<std::size_t> order(size);
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::vector<std::size_t> position = order, occupant = order;  // by original index; by current position
  std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) { return less(context, a, b); });
  for (std::size_t i = 0; i < size; ++i) {
    const std::size_t from = position[order[i]];
    occupant[from] = occupant[i];
    position[occupant[i]] = from;
    order[i] = from;
  }
  return order;
}

std::vector<std::size_t> alphabetical_order(const std::vector<std::string_view>& names) {
  std::vector<std::size_t> order(names.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  stable_order(order, [&names](std::size_t a, std::size_t b) { return names[a] < names[b]; });
  return order;
}

}  // namespace kafkasim
