// The judge's map against a plain one: without gaps, with gaps, from any first key.
#include "core/base/dense_map.hpp"

#include <map>

#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::dense_map_test {

TEST_CASE("a dense map agrees with a plain one", "[check]") {
  Stream random{31};
  const auto below = [&random](std::uint64_t bound) { return static_cast<std::int32_t>(random.below(bound)); };
  PartitionMap<int> dense;
  std::map<TopicPartition, int> plain;
  for (int step = 0; step < 4000; ++step) {
    // -1: no partition was chosen.
    const TopicPartition tp{TopicId{below(3)}, below(20) - 1};
    if (below(4) == 0) {
      dense.erase(tp);
      plain.erase(tp);
    } else {
      dense[tp] += step;
      plain[tp] += step;
    }
    REQUIRE(dense.size() == plain.size());
    const TopicPartition wanted{TopicId{below(3)}, below(20) - 1};
    const auto expected = plain.find(wanted);
    REQUIRE(dense.contains(wanted) == (expected != plain.end()));
    if (expected != plain.end()) {
      REQUIRE(dense.find(wanted)->second == expected->second);
      REQUIRE(dense.at(wanted) == expected->second);
    }
  }
  auto at = dense.begin();
  for (const auto& [tp, value] : plain) {
    CHECK(at->first == tp);
    CHECK(at++->second == value);
  }
}

}  // namespace kafkasim::sim::dense_map_test
