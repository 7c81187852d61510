// Compares the dense map with std::map, for any first key and with or without gaps between the keys.
#include "core/base/dense_map.hpp"

#include <map>

#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::dense_map_test {

TEST_CASE("a dense map behaves like std::map", "[check]") {
  Stream random{31};
  const auto below = [&random](std::uint64_t bound) { return static_cast<std::int32_t>(random.below(bound)); };
  PartitionMap<int> dense;
  std::map<TopicPartition, int> plain;
  for (int step = 0; step < 4000; ++step) {
    // Partition -1 means that no partition was chosen.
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
  auto it = dense.begin();
  for (const auto& [tp, value] : plain) {
    CHECK(it->first == tp);
    CHECK(it++->second == value);
  }
}

}  // namespace kafkasim::sim::dense_map_test
