#include "core/client/consumer/fetch_lists.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

#include "core/base/invariant.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core::consumer {
namespace {

// The number of lower ranks in the list.
std::size_t index_of_rank(const FetchLists::List& list, std::uint64_t rank) {
  return static_cast<std::size_t>(std::ranges::lower_bound(list.ranks, rank) - list.ranks.begin());
}

}  // namespace

void FetchLists::reset(std::span<const std::uint32_t> order) {
  *this = {};
  while (slots_.size() < order.size()) slots_.emplace_back();
  for (const std::uint32_t index : order) move_to_end(index);
}

bool FetchLists::is_as_sent(NodeId node) const {
  for (const std::uint32_t index : marked_)
    if (slots_[index].node == node) return false;
  for (const List& list : lists_)
    if (list.node == node) return !list.changed;
  return false;
}

bool FetchLists::put(Slot& slot, const Placement& placement) {
  slot.marked = placement.stays_marked;
  if (slot.node.known()) {
    List& list = list_of(slot.node);
    const std::size_t index = index_of_rank(list, slot.listed_rank);
    INVARIANT(list.ranks.at(index) == slot.listed_rank, "a partition is in the list that its slot names");
    if (placement.node == slot.node && slot.rank == slot.listed_rank) {
      list.changed |= list.partitions[index] != placement.entry;
      list.partitions[index] = placement.entry;
      return slot.marked;
    }
    list.changed = true;
    list.partitions.erase(list.partitions.begin() + index);
    list.ranks.erase(list.ranks.begin() + index);
  }
  slot.node = placement.node;
  slot.listed_rank = slot.rank;
  if (slot.node.known()) {
    List& list = list_of(slot.node);
    const std::size_t index = index_of_rank(list, slot.rank);
    list.changed = true;
    list.partitions.insert(list.partitions.begin() + index, placement.entry);
    list.ranks.insert(list.ranks.begin() + index, slot.rank);
  }
  return slot.marked;
}

FetchLists::List& FetchLists::list_of(NodeId node) {
  List* list = lists_.begin();
  while (list != lists_.end() && list->node < node) ++list;
  return list != lists_.end() && list->node == node ? *list : *lists_.insert(list, List{node});
}

}  // namespace kafkasim::core::consumer
