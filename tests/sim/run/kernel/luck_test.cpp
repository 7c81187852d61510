#include "sim/run/kernel/luck.hpp"

#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/state_hash.hpp"

using namespace kafkasim;
using namespace kafkasim::sim;

namespace {

std::vector<std::uint64_t> draws(Luck& luck, Asker asker) {
  std::vector<std::uint64_t> drawn;
  for (int i = 0; i < 20; ++i) drawn.push_back(luck.of(asker).below(Choice::service_time, 1'000'000));
  return drawn;
}

}  // namespace

TEST_CASE("an asker's draws follow from its name, not from who was there before", "[kernel][luck]") {
  SeededLuck alone{5};
  SeededLuck crowded{5};
  for (int i = 0; i < 100; ++i) draws(crowded, crowded.asker("stranger " + std::to_string(i)));
  CHECK(draws(alone, alone.asker("checkout")) == draws(crowded, crowded.asker("checkout")));
  CHECK(draws(alone, alone.asker("checkout")) != draws(crowded, crowded.asker("billing")));
  SeededLuck other_seed{6};
  CHECK(draws(other_seed, other_seed.asker("checkout")) != draws(alone, alone.asker("checkout")));
}

TEST_CASE("an asker goes on where it stood when it is looked up again", "[kernel][luck]") {
  SeededLuck luck{5};
  const Asker first = luck.asker("checkout");
  Choices& kept = luck.of(first);
  for (int i = 0; i < 1000; ++i) luck.asker("stranger " + std::to_string(i));
  CHECK(luck.asker("checkout") == first);
  CHECK(&luck.of(first) == &kept);
  SeededLuck copy = luck;
  CHECK(copy == luck);
  CHECK(hash_state(copy) == hash_state(luck));
  CHECK(draws(copy, first) == draws(luck, first));
  draws(copy, first);
  CHECK_FALSE(copy == luck);
  CHECK_FALSE(hash_state(copy) == hash_state(luck));
}
