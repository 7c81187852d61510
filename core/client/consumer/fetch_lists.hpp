// The partitions that a consumer fetches from each broker. The lists last from one fetch to the next, so a fetch reads
// the state of a partition only if that may have changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "core/base/ids.hpp"
#include "core/base/small_vector.hpp"
#include "core/protocol/data_messages.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core::consumer {

/// A partition is known by its index in the sorted assignment. The lists are a cache, so all instances are equal.
class FetchLists {
 public:
  struct List {
    NodeId node;
    bool changed = true;                    // since the last request
    FetchRequest::Partitions partitions{};  // in fetch order
    SmallVector<std::uint64_t, 1> ranks{};  // of these partitions, ascending
  };
  /// Where a partition belongs now.
  struct Placement {
    NodeId node{};  // unknown: in no list
    FetchRequest::Partition entry{};
    bool stays_marked = false;
  };

  /// Empties the lists and marks all partitions. `order` has each index once, in fetch order.
  void reset(std::span<const std::uint32_t> order);
  /// The partition may have changed.
  void mark(std::size_t index) {
    if (slots_[index].marked) return;
    slots_[index].marked = true;
    marked_.push_back(static_cast<std::uint32_t>(index));
  }
  void move_to_end(std::size_t index) {
    slots_[index].rank = next_rank_++;
    mark(index);
  }
  std::span<const std::uint32_t> marked() const { return {marked_.data(), marked_.size()}; }

  /// Moves each marked partition to place(index). That call may mark the same partition, but no other.
  template <class Place>
  void update(Place&& place) {
    std::size_t kept = 0;
    for (const std::uint32_t index : marked_)
      if (put(slots_[index], place(index))) marked_[kept++] = index;
    marked_.truncate(kept);
  }
  /// Sorted by node. A list can be empty.
  std::span<List> lists() { return {lists_.data(), lists_.size()}; }
  /// Whether the partitions of the last request to this node are still as that request has them.
  bool is_as_sent(NodeId node) const;

  friend bool operator==(const FetchLists& /*a*/, const FetchLists& /*b*/) { return true; }

 private:
  struct Slot {
    std::uint64_t rank = 0;         // in the fetch order
    std::uint64_t listed_rank = 0;  // in the list of `node`
    NodeId node{};
    bool marked = false;
  };

  // Returns whether the partition stays marked.
  bool put(Slot& slot, const Placement& placement);
  List& list_of(NodeId node);

  SmallVector<Slot, 1> slots_;
  SmallVector<std::uint32_t, 2> marked_;
  SmallVector<List, 1> lists_;
  std::uint64_t next_rank_ = 0;
};

}  // namespace kafkasim::core::consumer
