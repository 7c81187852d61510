// The batches of a log that are in memory, each with the place where it lies.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "core/base/fields.hpp"
#include "core/base/index_iterator.hpp"
#include "core/base/prefetch.hpp"
#include "core/base/shared_deque.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// Mostly a follower holds the very one that its leader does.
inline bool same_batch(const Batch& a, const Batch& b) { return &a == &b || a == b; }

/// Reads as a sequence of batches, ascending. Copies share chunks of it, and replicas the batches themselves.
class HeldBatches {
 public:
  struct Entry {
    SharedBatch batch;
    Offset next;                // behind it: a search need not look into the batch
    std::int64_t position = 0;  // bytes of the log before it
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(batch, position)
    NOT_STATE(next)  // of the batch
  };
  using value_type = Batch;
  using const_iterator = IndexIterator<const HeldBatches, const Batch>;

  std::size_t size() const { return entries_.size(); }
  bool empty() const { return entries_.empty(); }
  const Batch& operator[](std::size_t index) const { return *entries_[index].batch; }
  const Batch& front() const { return *entries_.front().batch; }
  const Batch& back() const { return *entries_.back().batch; }
  const_iterator begin() const { return {this, 0}; }
  const_iterator end() const { return {this, size()}; }
  const Entry& entry(std::size_t index) const { return entries_[index]; }
  /// For a walk through old ones, which lie scattered and have left the processor's caches: it has come to `index`, and
  /// a later one is on its way when the walk gets there.
  [[gnu::always_inline]] void look_ahead(std::size_t index) const {
    constexpr std::size_t kAhead = 8;
    if (index + kAhead < size()) prefetch((*this)[index + kAhead]);
  }

  /// The first one that ends above `offset`; size() when none does. Mostly it is one of the last.
  std::size_t first_above(Offset offset) const {
    constexpr std::size_t kNear = 6;
    std::size_t end = size();  // whatever lies from here on ends above
    for (const std::size_t far = end > kNear ? end - kNear : 0; end > far; --end)
      if (entries_[end - 1].next <= offset) return end;
    return search(offset, end);
  }

  void push_back(SharedBatch batch, std::int64_t position) {
    const Offset next = batch->next_offset();
    entries_.emplace_back(Entry{std::move(batch), next, position});
  }
  void pop_front(std::size_t count) { entries_.pop_front(count); }
  void cut_to(std::size_t size) { entries_.cut_to(size); }

  friend bool operator==(const HeldBatches&, const HeldBatches&) = default;
  FIELDS(entries_)

 private:
  [[gnu::noinline]] std::size_t search(Offset offset, std::size_t end) const {
    const auto first = entries_.begin();
    return std::partition_point(first, first + static_cast<std::ptrdiff_t>(end),
                                [offset](const Entry& one) { return one.next <= offset; })
        .index();
  }

  SharedDeque<Entry> entries_;
};

}  // namespace kafkasim::core
