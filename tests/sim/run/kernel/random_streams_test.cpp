#include "sim/run/kernel/random_streams.hpp"

#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/state_hash.hpp"

namespace random_streams_test {

using namespace kafkasim;
using namespace kafkasim::sim;

namespace {

std::vector<std::uint64_t> draws(RandomStreams& rng, StreamId id) {
  std::vector<std::uint64_t> drawn;
  for (int i = 0; i < 20; ++i) drawn.push_back(rng.choices(id).below(Choice::service_time, 1'000'000));
  return drawn;
}

}  // namespace

TEST_CASE("the draws of a stream depend on its name and the seed, not on other streams", "[kernel][random_streams]") {
  SeededStreams alone{5};
  SeededStreams crowded{5};
  for (int i = 0; i < 100; ++i) draws(crowded, crowded.stream_id("stranger " + std::to_string(i)));
  CHECK(draws(alone, alone.stream_id("checkout")) == draws(crowded, crowded.stream_id("checkout")));
  CHECK(draws(alone, alone.stream_id("checkout")) != draws(crowded, crowded.stream_id("billing")));
  SeededStreams other_seed{6};
  CHECK(draws(other_seed, other_seed.stream_id("checkout")) != draws(alone, alone.stream_id("checkout")));
}

TEST_CASE("a stream keeps its state when it is looked up again or copied", "[kernel][random_streams]") {
  SeededStreams rng{5};
  const StreamId first = rng.stream_id("checkout");
  Choices& kept = rng.choices(first);
  for (int i = 0; i < 1000; ++i) rng.stream_id("stranger " + std::to_string(i));
  CHECK(rng.stream_id("checkout") == first);
  CHECK(&rng.choices(first) == &kept);
  SeededStreams copy = rng;
  CHECK(copy == rng);
  CHECK(hash_state(copy) == hash_state(rng));
  CHECK(draws(copy, first) == draws(rng, first));
  draws(copy, first);
  CHECK_FALSE(copy == rng);
  CHECK_FALSE(hash_state(copy) == hash_state(rng));
}

}  // namespace random_streams_test
