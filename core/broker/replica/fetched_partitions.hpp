// The partitions of a fetch request. A broker keeps them while the fetch waits and between two fetches of a follower.
#pragma once

#include <algorithm>
#include <array>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/protocol/data_messages.hpp"

namespace kafkasim::core {

/// A hash of one byte.
inline std::uint8_t tag_of(TopicPartition tp) {
  return static_cast<std::uint8_t>(static_cast<std::uint32_t>(tp.topic.value()) * 159U +
                                   static_cast<std::uint32_t>(tp.partition));
}

/// A Bloom filter with one bit for each tag_of(). It rules out most partitions that are not in a set.
class PartitionMask {
 public:
  void add(TopicPartition tp) { words_[tag_of(tp) / 64] |= std::uint64_t{1} << (tag_of(tp) % 64); }
  bool may_have(TopicPartition tp) const { return (words_[tag_of(tp) / 64] >> (tag_of(tp) % 64) & 1U) != 0; }
  friend bool operator==(const PartitionMask&, const PartitionMask&) = default;

 private:
  std::array<std::uint64_t, 4> words_{};
};

/// The partitions in the order of the request, where the most active ones come last. Copies share the list until one of
/// them changes, so all copies must belong to one thread.
class FetchedPartitions {
 public:
  using Partition = FetchRequest::Partition;
  using const_iterator = const Partition*;

  FetchedPartitions() = default;
  explicit FetchedPartitions(FetchRequest::Partitions&& partitions) { renew(0, std::move(partitions)); }

  /// Replaces the list with `partitions`. The first `kept` of them are unchanged.
  void renew(std::size_t kept, FetchRequest::Partitions&& partitions) {
    INVARIANT(kept <= partitions.size(), "what is kept is among them");
    const bool known = kept > 0 && !empty();  // the mask already covers the kept partitions
    PartitionMask mask = known ? node_->mask : PartitionMask{};
    if (!node_ || node_->use_count() != 1) node_ = Pointer{new Node};
    const std::size_t tagged = std::min(kept, node_->tags.size());
    node_->partitions = std::move(partitions);
    for (const_iterator it = begin() + (known ? kept : 0), last = end(); it != last; ++it) mask.add(it->partition);
    node_->mask = mask;
    node_->tags.resize(size() > kFew ? size() : 0);
    if (node_->tags.empty()) return;
    std::transform(begin() + tagged, end(), node_->tags.data() + tagged,
                   [](const Partition& part) { return tag_of(part.partition); });
  }

  const_iterator begin() const { return node_ ? node_->partitions.data() : nullptr; }
  const_iterator end() const { return begin() + size(); }
  std::size_t size() const { return node_ ? node_->partitions.size() : 0; }
  bool empty() const { return size() == 0; }
  const Partition& operator[](std::size_t index) const { return node_->partitions[index]; }
  /// It may include partitions that were in the list earlier.
  PartitionMask mask() const { return node_ ? node_->mask : PartitionMask{}; }
  /// Returns null if the request does not include the partition.
  const Partition* find(TopicPartition tp) const {
    if (size() > kFew) return find_by_tag(tp);
    for (const_iterator it = end(); it != begin();)
      if ((--it)->partition == tp) return it;
    return nullptr;
  }

  friend bool operator==(const FetchedPartitions& a, const FetchedPartitions& b) {
    return a.node_ == b.node_ || std::ranges::equal(a, b);
  }
  NOT_STATE(node_)  // each_field visits its contents instead
  template <class Visitor>
  void each_field(Visitor&& visit) const {
    visit("all", std::vector<Partition>{begin(), end()});
  }

 private:
  static constexpr std::size_t kFew = 16;  // a list of at most this length is searched without tags

  const Partition* find_by_tag(TopicPartition tp) const {
    const std::uint8_t* const tags = node_->tags.data();
    for (std::size_t i = 0; i < size(); ++i) {
      const void* const found = std::memchr(tags + i, tag_of(tp), size() - i);
      if (found == nullptr) break;
      i = static_cast<std::size_t>(static_cast<const std::uint8_t*>(found) - tags);
      if ((*this)[i].partition == tp) return begin() + i;
    }
    return nullptr;
  }

  // The reference count is not atomic.
  struct Node : boost::intrusive_ref_counter<Node, boost::thread_unsafe_counter> {
    FetchRequest::Partitions partitions;
    PartitionMask mask;
    std::vector<std::uint8_t> tags;  // tag_of() each partition; empty for a short list
  };
  using Pointer = boost::intrusive_ptr<Node>;
  Pointer node_;
};

}  // namespace kafkasim::core
