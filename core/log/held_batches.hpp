// The batches of a log that are held in memory, each with its byte position in the log.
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

/// Compares addresses first, because a follower usually shares the batch object with its leader.
inline bool same_batch(const Batch& a, const Batch& b) { return &a == &b || a == b; }

/// A sequence of batches in offset order. Copies share chunks of the sequence, and replicas share the batches.
class HeldBatches {
 public:
  struct Entry {
    SharedBatch batch;
    Offset next;                // the batch's next offset, so that a search need not read the batch
    std::int64_t position = 0;  // the bytes in the log before the batch
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(batch, position)
    NOT_STATE(next)  // derived from the batch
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
  /// Prefetches a later batch for a loop that has reached `index`. Old batches are scattered in memory and not in the
  /// CPU cache.
  [[gnu::always_inline]] void look_ahead(std::size_t index) const {
    constexpr std::size_t kAhead = 8;
    if (index + kAhead < size()) prefetch((*this)[index + kAhead]);
  }

  /// The index of the first batch that ends above `offset`, or size(). It is usually one of the last batches.
  std::size_t first_above(Offset offset) const {
    constexpr std::size_t kNear = 6;
    std::size_t end = size();  // all batches from this index on end above `offset`
    for (const std::size_t far = end > kNear ? end - kNear : 0; end > far; --end)
      if (entries_[end - 1].next <= offset) return end;
    return search(offset, end);
  }

  /// `position` is the number of bytes in the log before the batch.
  void push_back(SharedBatch batch, std::int64_t position) {
    const Offset next = batch->next_offset();
    entries_.emplace_back(Entry{std::move(batch), next, position});
  }
  void expect_append() const { entries_.expect_append(); }
  void pop_front(std::size_t count) { entries_.pop_front(count); }
  /// Keeps the first `size` batches.
  void truncate(std::size_t size) { entries_.truncate(size); }

  friend bool operator==(const HeldBatches&, const HeldBatches&) = default;
  FIELDS(entries_)

 private:
  [[gnu::noinline]] std::size_t search(Offset offset, std::size_t end) const {
    const auto first = entries_.begin();
    return std::partition_point(first, first + static_cast<std::ptrdiff_t>(end),
                                [offset](const Entry& held) { return held.next <= offset; })
        .index();
  }

  SharedDeque<Entry> entries_;
};

}  // namespace kafkasim::core
