// Compares SmallVector with std::vector.
#include "core/base/small_vector.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/shared_value.hpp"
#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/state_hash.hpp"

namespace kafkasim::small_vector_test {

// Integers are copied as bytes and shared values one by one. The sanitizers detect a wrong reference count.
TEMPLATE_TEST_CASE("a SmallVector behaves like a vector, inline and on the heap", "[base][small_vector]", std::int64_t,
                   SharedValue<std::int64_t>) {
  std::vector<std::pair<SmallVector<TestType, 3>, std::vector<TestType>>> pairs(4);
  sim::Stream random{11};
  int inline_steps = 0, heap_steps = 0;
  for (std::int64_t step = 0; step < 5000; ++step) {
    auto& [small, model] = pairs[random.below(pairs.size())];
    auto& [other, other_model] = pairs[random.below(pairs.size())];
    const auto at = static_cast<std::ptrdiff_t>(random.below(model.size() + 1));
    const std::uint64_t operation = random.below(12);
    if (operation < 4) {
      small.push_back(TestType{step});
      model.emplace_back(step);
    } else if (operation < 6) {
      CHECK(*small.insert(small.begin() + at, TestType{step}) == TestType{step});
      model.emplace(model.begin() + at, step);
    } else if (operation == 6 && at < std::ssize(model)) {
      small.erase(small.begin() + at);
      model.erase(model.begin() + at);
    } else if (operation == 7) {
      small.truncate(static_cast<std::size_t>(at));
      model.resize(static_cast<std::size_t>(at));
    } else if (operation < 10) {
      small = other;
      model = other_model;
    } else if (&small != &other) {
      small = std::exchange(other, {});
      model = std::exchange(other_model, {});
    }
    for (const auto& [actual, expected] : pairs) REQUIRE(std::ranges::equal(actual, expected));
    REQUIRE(sim::hash_state(small) == sim::hash_state(model));
    ++(model.size() > 3 ? heap_steps : inline_steps);
  }
  CHECK(inline_steps > 500);
  CHECK(heap_steps > 500);
}

TEST_CASE("a short SmallVector stores its elements inline", "[base][small_vector]") {
  SmallVector<int, 2> small{1, 2};
  const auto is_inline = [&small] {
    const void* const first = small.data();
    return first >= &small && first < &small + 1;
  };
  CHECK(is_inline());
  small.push_back(3);
  CHECK_FALSE(is_inline());
  CHECK(small == SmallVector<int, 2>{1, 2, 3});
  CHECK_THROWS_AS(small.at(3), InvariantViolation);
}

}  // namespace kafkasim::small_vector_test
