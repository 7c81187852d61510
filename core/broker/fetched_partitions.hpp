// What a fetch asks for, as a broker keeps it: while the fetch waits, and from one fetch of a follower to the next.
#pragma once

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/protocol/data_messages.hpp"

namespace kafkasim::core {

/// One of 64 bits: together those of a set tell of most other partitions that they are not in it.
inline std::uint64_t mask_of(TopicPartition tp) {
  return std::uint64_t{1} << (static_cast<std::uint32_t>(tp.topic.value() * 31 + tp.partition) % 64);
}

/// Partitions in the order in which they were asked for: the liveliest stand last. Copies share them until one of them
/// changes; they belong to one thread.
class FetchedPartitions {
 public:
  using Partition = FetchRequest::Partition;
  using const_iterator = const Partition*;

  FetchedPartitions() = default;
  explicit FetchedPartitions(FetchRequest::Partitions&& all) { renew(0, std::move(all)); }

  /// From now on these, of which the first `kept` are as before.
  void renew(std::size_t kept, FetchRequest::Partitions&& all) {
    INVARIANT(kept <= all.size(), "what is kept is among them");
    const bool known = kept > 0 && !empty();  // the mask has those that are kept
    const std::uint64_t mask = known ? node_->mask : 0;
    if (!node_ || node_->use_count() != 1) node_ = Pointer{new Node};
    node_->all = std::move(all);
    node_->mask = mask;
    for (std::size_t i = known ? kept : 0; i < size(); ++i) node_->mask |= mask_of(node_->all[i].partition);
  }

  const_iterator begin() const { return node_ ? node_->all.data() : nullptr; }
  const_iterator end() const { return begin() + size(); }
  std::size_t size() const { return node_ ? node_->all.size() : 0; }
  bool empty() const { return size() == 0; }
  const Partition& operator[](std::size_t index) const { return node_->all[index]; }
  /// Of all of them, and maybe of some that were asked for before.
  std::uint64_t mask() const { return node_ ? node_->mask : 0; }
  /// Null: it is not asked for.
  const Partition* find(TopicPartition tp) const {
    for (const_iterator at = end(); at != begin();)
      if ((--at)->partition == tp) return at;
    return nullptr;
  }

  friend bool operator==(const FetchedPartitions& a, const FetchedPartitions& b) {
    return a.node_ == b.node_ || std::equal(a.begin(), a.end(), b.begin(), b.end());
  }
  NOT_STATE(node_)  // what it holds is
  template <class Visitor>
  void each_field(Visitor&& visit) const {
    visit("all", std::vector<Partition>{begin(), end()});
  }

 private:
  // Counted without a fence.
  struct Node : boost::intrusive_ref_counter<Node, boost::thread_unsafe_counter> {
    FetchRequest::Partitions all;
    std::uint64_t mask = 0;
  };
  using Pointer = boost::intrusive_ptr<Node>;
  Pointer node_;
};

}  // namespace kafkasim::core
