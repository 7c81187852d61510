// A stable sort for code that is not time-critical. Each call of std::stable_sort compiles its own merge sort, which
// costs almost half a second of build time; these calls share one.
#pragma once

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

namespace kafkasim {

/// Returns the swaps that sort `size` elements stably: swap element i with element result[i], for rising i. `less`
/// compares two elements by index, and gets `context` as its first argument.
std::vector<std::size_t> sorting_swaps(std::size_t size, const void* context,
                                       bool (*less)(const void* context, std::size_t a, std::size_t b));

/// Sorts `elements` in place, with the same result as std::stable_sort.
template <class Sequence, class Less>
void stable_order(Sequence& elements, const Less& less) {
  const auto by_index = [&](std::size_t a, std::size_t b) { return less(elements[a], elements[b]); };
  const std::vector<std::size_t> swaps =
      sorting_swaps(elements.size(), &by_index, [](const void* context, std::size_t a, std::size_t b) -> bool {
        return (*static_cast<decltype(&by_index)>(context))(a, b);
      });
  for (std::size_t i = 0; i < swaps.size(); ++i)
    if (swaps[i] != i) std::swap(elements[i], elements[swaps[i]]);
}

/// The indices of the names in alphabetical order. Equal names keep their order. It is fast in any caller.
std::vector<std::size_t> alphabetical_order(const std::vector<std::string_view>& names);

}  // namespace kafkasim
