// Compares DenseMap and IdMap with std::map, for any first key and with or without gaps between the keys.
#include "core/base/dense_map.hpp"

#include <iterator>
#include <map>
#include <string>

#include "core/base/id_map.hpp"
#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::dense_map_test {

using Plain = std::map<TopicPartition, std::string>;

template <class Map>
bool has_same_entries(const Map& map, const Plain& plain) {
  if (map.size() != plain.size()) return false;
  auto it = map.begin();
  for (const auto& [tp, value] : plain)
    if (it->first != tp || it++->second != value || map.at(tp) != value) return false;
  return it == map.end() && (plain.empty() || map.rbegin()->first == plain.rbegin()->first);
}

template <class Map>
void compare_with_std_map(std::uint64_t topics, std::uint64_t partitions, std::int32_t stride) {
  Stream random{31};
  const auto below = [&random](std::uint64_t bound) { return static_cast<std::int32_t>(random.below(bound)); };
  // Partition -1 means that no partition was chosen.
  const auto any_key = [&] { return TopicPartition{TopicId{below(topics)}, stride * below(partitions) - 1}; };
  Map map;
  Plain plain;
  for (int step = 0; step < 600; ++step) {
    const TopicPartition tp = any_key();
    if (const std::int32_t choice = below(100); choice < 25) {
      REQUIRE(map.erase(tp) == plain.erase(tp));
    } else if (choice < 27) {
      map.erase(map.lower_bound(tp), map.end());
      plain.erase(plain.lower_bound(tp), plain.end());
    } else if (choice < 32) {
      Map copy = map;
      REQUIRE((copy == map));
      map = std::move(copy);
    } else if (choice < 50 && !plain.empty()) {  // the argument is an entry of the map itself
      REQUIRE(map.try_emplace(tp, map.rbegin()->second).second == plain.try_emplace(tp, plain.rbegin()->second).second);
    } else {
      map[tp] += std::to_string(step);
      plain[tp] += std::to_string(step);
    }
    const TopicPartition wanted = any_key();
    REQUIRE(map.contains(wanted) == plain.contains(wanted));
    REQUIRE(std::distance(map.upper_bound(wanted), map.end()) == std::distance(plain.upper_bound(wanted), plain.end()));
    REQUIRE(has_same_entries(map, plain));
  }
}

TEST_CASE("the maps by id behave like std::map", "[check]") {
  struct Keys {
    std::uint64_t topics, partitions;
    std::int32_t stride;
  };
  for (const Keys keys : {Keys{1, 4, 1}, Keys{1, 80, 1}, Keys{3, 20, 1}, Keys{40, 2, 1}, Keys{2, 30, 1024}}) {
    compare_with_std_map<PartitionMap<std::string>>(keys.topics, keys.partitions, keys.stride);
    compare_with_std_map<IdMap<TopicPartition, std::string>>(keys.topics, keys.partitions, keys.stride);
  }
}

TEST_CASE("a dense map finds each entry while its gaps close", "[check]") {
  for (const std::int32_t step : {1, 37, 100}) {  // each gives another order of 0 to 100
    DenseMap<std::int32_t, std::int32_t> map;
    for (std::int32_t i = 0; i <= 100; ++i) {
      map[i * step % 101] = i;
      bool has_all = true;
      for (std::int32_t earlier = 0; earlier <= i; ++earlier) has_all &= map.at(earlier * step % 101) == earlier;
      REQUIRE(has_all);
    }
  }
}

TEST_CASE("an entry of an IdMap stays in place until it is erased", "[check]") {
  IdMap<BrokerId, int> map{{BrokerId{50}, 1}};
  const auto kept = map.begin();
  for (int i = 0; i < 100; ++i) map.try_emplace(BrokerId{i}, 0);
  IdMap<BrokerId, int> moved = std::move(map);
  CHECK(std::distance(kept, moved.end()) == 50);
  CHECK(erase_if(moved, [](const auto& entry) { return entry.second == 0; }) == 99);
  CHECK(&kept->second == &moved.at(BrokerId{50}));
  CHECK(moved.take(BrokerId{50}) == 1);
  CHECK_FALSE(moved.take(BrokerId{50}));
}

}  // namespace kafkasim::sim::dense_map_test
