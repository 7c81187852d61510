// Compares the fetch lists with lists that are built anew after each change.
#include "core/client/consumer/fetch_lists.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/run/kernel/random.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::fetch_lists_test {

using consumer::FetchLists;

TEST_CASE("fetch lists keep the fetch order, and read only the marked partitions", "[consumer]") {
  constexpr std::uint32_t kPartitions = 12;
  sim::Stream random{7};
  std::vector<std::uint32_t> order;
  std::vector<FetchLists::Placement> wanted(kPartitions);
  for (std::uint32_t index = 0; index < kPartitions; ++index) {
    order.push_back(index * 5 % kPartitions);
    wanted[index].entry.partition = {TopicId{0}, static_cast<std::int32_t>(index)};
  }
  FetchLists lists;
  lists.reset(order);
  lists.update([&](std::size_t index) { return wanted[index]; });

  for (int step = 0; step < 2000; ++step) {
    const auto changed = static_cast<std::uint32_t>(random.below(kPartitions));
    const NodeId former = wanted[changed].node;
    lists.mark(changed);
    REQUIRE_FALSE(lists.is_as_sent(former));
    wanted[changed].entry.fetch_offset = Offset{step};
    if (random.below(2) == 0) wanted[changed].node = NodeId{static_cast<std::int32_t>(random.below(4)) - 1};
    if (random.below(2) == 0) {
      lists.move_to_end(changed);
      order.erase(std::ranges::find(order, changed));
      order.push_back(changed);
    }
    lists.update([&](std::size_t index) {
      REQUIRE(index == changed);
      return wanted[index];
    });

    for (FetchLists::List& list : lists.lists()) {
      FetchRequest::Partitions expected;
      for (const std::uint32_t index : order)
        if (wanted[index].node == list.node) expected.push_back(wanted[index].entry);
      REQUIRE((list.partitions == expected));
      REQUIRE(lists.is_as_sent(list.node) == (list.node != former && list.node != wanted[changed].node));
      list.changed = false;
    }
  }
  CHECK(lists.lists().size() == 3);
}

}  // namespace kafkasim::core::test::fetch_lists_test
