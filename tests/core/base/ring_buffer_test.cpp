// Compares the ring buffer with std::deque.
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

namespace kafkasim::ring_buffer_test {

TEST_CASE("a ring buffer behaves like std::deque at any position of its front", "[base][ring_buffer]") {
  RingBuffer<std::string> ring;
  std::deque<std::string> model;
  sim::Stream random{7};
  std::size_t longest = 0;
  for (int step = 0; step < 5000; ++step) {
    const std::string text = "too long for the small string buffer " + std::to_string(step);
    const std::size_t at = random.below(model.size() + 1);
    const auto place = model.begin() + static_cast<std::ptrdiff_t>(at);
    const std::uint64_t operation = random.below(100);
    if (operation < 40) {
      ring.push_back(text);
      model.push_back(text);
    } else if (operation < 47) {
      ring.push_front(text);
      model.push_front(text);
    } else if (operation < 55) {
      ring.insert(at, text);
      model.insert(place, text);
    } else if (operation < 63 && at < model.size()) {
      ring.erase(at);
      model.erase(place);
    } else if (operation < 90 && !model.empty()) {
      ring.pop_front();
      model.pop_front();
    } else if (operation < 92) {
      const auto odd = [](const std::string& element) { return element.back() % 2 == 1; };
      ring.erase_if(odd);
      std::erase_if(model, odd);
    } else if (operation < 96) {
      const RingBuffer<std::string> copy = ring;
      REQUIRE(copy == ring);
      ring = copy;
    }
    REQUIRE(std::ranges::equal(ring, model));
    longest = std::max(longest, model.size());
  }
  CHECK(longest > 64);
  CHECK(sim::hash_state(ring) == sim::hash_state(model));
}

TEST_CASE("a ring buffer destroys each removed element exactly once", "[base][ring_buffer]") {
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

}  // namespace kafkasim::ring_buffer_test
