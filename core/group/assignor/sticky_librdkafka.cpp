// The order in which librdkafka's `cooperative-sticky` assigns and moves the partitions of a group with equal
// subscriptions (L-48).
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "core/group/assignor/sticky_input.hpp"

namespace kafkasim::core {

std::vector<std::size_t> librdkafka_partition_order(const StickyInput& input) {
  std::vector<std::size_t> owner(input.partition_count(), kNoMember);
  for (std::size_t member = 0; member < input.owned.size(); ++member)
    for (const std::size_t partition : input.owned[member]) owner[partition] = member;

  // librdkafka repeatedly takes the lowest partition of the member that has the most left. If several members have
  // equally many, it chooses the highest member id.
  std::vector<std::size_t> order;
  std::vector<std::size_t> counted(input.owned.size());  // by member
  std::vector<std::size_t> left(owner.size());           // by partition: what its owner has left, or 0 without an owner
  for (std::size_t partition = owner.size(); partition-- > 0;) {
    order.push_back(partition);
    if (owner[partition] != kNoMember) left[partition] = ++counted[owner[partition]];
  }
  stable_order(order, [&](std::size_t a, std::size_t b) {
    return left[a] != left[b] ? left[a] > left[b] : owner[a] > owner[b];
  });

  // Partitions without an owner come last, in descending order. They ascend only if no member owns a partition.
  if (owner[order.front()] == kNoMember) std::ranges::reverse(order);
  return order;
}

}  // namespace kafkasim::core
