#include "core/base/stable_order.hpp"

#include <algorithm>

#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::stable_order_test {

TEST_CASE("stable_order sorts as std::stable_sort does", "[base]") {
  using Element = std::pair<std::uint64_t, int>;  // the key and the original position
  const auto by_key = [](const Element& a, const Element& b) { return a.first < b.first; };
  sim::Stream random = sim::stream(1, "stable_order");
  for (int size = 0; size < 100; ++size) {
    std::vector<Element> elements;
    for (int i = 0; i < size; ++i) elements.emplace_back(random.below(10), i);
    std::vector<Element> expected = elements;
    std::ranges::stable_sort(expected, by_key);
    stable_order(elements, by_key);
    REQUIRE(elements == expected);
  }
}

TEST_CASE("alphabetical_order keeps the order of equal names", "[base]") {
  CHECK(alphabetical_order({"b", "ab", "", "b", "a"}) == std::vector<std::size_t>{2, 4, 1, 0, 3});
}

}  // namespace kafkasim::stable_order_test
