// A vector that holds its first elements itself, beside a std::vector.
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

namespace kafkasim::few_test {

// Numbers are copied as bytes, shared values one by one: the sanitizers see a holder that is counted wrongly.
TEMPLATE_TEST_CASE("a SmallVector behaves like a vector, inline and on the heap", "[base][small_vector]", std::int64_t,
                   SharedValue<std::int64_t>) {
  std::vector<std::pair<SmallVector<TestType, 3>, std::vector<TestType>>> all(4);
  sim::Stream draws{11};
  int inside = 0, outside = 0;
  for (std::int64_t step = 0; step < 5000; ++step) {
    auto& [few, model] = all[draws.below(all.size())];
    auto& [other, its_model] = all[draws.below(all.size())];
    const auto at = static_cast<std::ptrdiff_t>(draws.below(model.size() + 1));
    const std::uint64_t what = draws.below(12);
    if (what < 4) {
      few.push_back(TestType{step});
      model.emplace_back(step);
    } else if (what < 6) {
      CHECK(*few.insert(few.begin() + at, TestType{step}) == TestType{step});
      model.emplace(model.begin() + at, step);
    } else if (what == 6 && at < std::ssize(model)) {
      few.erase(few.begin() + at);
      model.erase(model.begin() + at);
    } else if (what == 7) {
      few.truncate(static_cast<std::size_t>(at));
      model.resize(static_cast<std::size_t>(at));
    } else if (what < 10) {
      few = other;
      model = its_model;
    } else if (&few != &other) {
      few = std::exchange(other, {});
      model = std::exchange(its_model, {});
    }
    for (const auto& [one, of] : all) REQUIRE(std::equal(one.begin(), one.end(), of.begin(), of.end()));
    REQUIRE(sim::hash_state(few) == sim::hash_state(model));
    ++(model.size() > 3 ? outside : inside);
  }
  CHECK(inside > 500);
  CHECK(outside > 500);
}

TEST_CASE("a short SmallVector stores its elements inline", "[base][small_vector]") {
  SmallVector<int, 2> few{1, 2};
  const auto within = [&few] {
    const void* const first = few.data();
    return first >= &few && first < &few + 1;
  };
  CHECK(within());
  few.push_back(3);
  CHECK_FALSE(within());
  CHECK(few == SmallVector<int, 2>{1, 2, 3});
  CHECK_THROWS_AS(few.at(3), InvariantViolation);
}

}  // namespace kafkasim::few_test
