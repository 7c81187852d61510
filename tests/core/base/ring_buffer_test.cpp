// A queue in a ring of memory, beside a std::deque.
#include "core/base/ring_buffer.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/state_hash.hpp"

namespace kafkasim::ring_test {

TEST_CASE("a ring is a deque, wherever its front has got to", "[base][ring_buffer]") {
  RingBuffer<std::string> ring;
  std::deque<std::string> model;
  sim::Stream draws{7};
  std::size_t longest = 0;
  for (int step = 0; step < 5000; ++step) {
    const std::string text = "too long to lie in the string itself " + std::to_string(step);
    const std::size_t at = draws.below(model.size() + 1);
    const auto place = model.begin() + static_cast<std::ptrdiff_t>(at);
    const std::uint64_t what = draws.below(100);
    if (what < 40) {
      ring.push_back(text);
      model.push_back(text);
    } else if (what < 47) {
      ring.push_front(text);
      model.push_front(text);
    } else if (what < 55) {
      ring.insert(at, text);
      model.insert(place, text);
    } else if (what < 63 && at < model.size()) {
      ring.erase(at);
      model.erase(place);
    } else if (what < 90 && !model.empty()) {
      ring.pop_front();
      model.pop_front();
    } else if (what < 92) {
      const auto odd = [](const std::string& one) { return one.back() % 2 == 1; };
      ring.erase_if(odd);
      std::erase_if(model, odd);
    } else if (what < 96) {
      const RingBuffer<std::string> copy = ring;
      REQUIRE(copy == ring);
      ring = copy;
    }
    REQUIRE(std::equal(ring.begin(), ring.end(), model.begin(), model.end()));
    longest = std::max(longest, model.size());
  }
  CHECK(longest > 64);
  CHECK(sim::hash_state(ring) == sim::hash_state(model));
}

TEST_CASE("a ring lets go of an element when it leaves, and of none twice", "[base][ring_buffer]") {
  const auto held = std::make_shared<int>();
  {
    RingBuffer<std::shared_ptr<int>> ring;
    for (int i = 0; i < 5; ++i) ring.push_back(held);
    ring.pop_front();
    ring.erase(2);
    CHECK(held.use_count() == 4);
    const RingBuffer<std::shared_ptr<int>> moved = std::move(ring);
    CHECK(held.use_count() == 4);
  }
  CHECK(held.use_count() == 1);
  CHECK_THROWS_AS(RingBuffer<int>{}.pop_front(), InvariantViolation);
}

}  // namespace kafkasim::ring_test
