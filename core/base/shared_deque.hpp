// A queue in chunks that copies share until they change them: a copy costs a pointer per chunk.
#pragma once

#include <algorithm>
#include <boost/container/static_vector.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <utility>
#include <vector>

#include "core/base/index_iterator.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim {

/// Reads as a std::deque. edit(), push_back() and truncate() change a chunk: one that is shared is replaced by a copy
/// first.
/// Copies that share belong to one thread.
///
/// Invariants: every chunk but the last is full, and the last is not empty; those before the first element are gone.
template <class T>
class SharedDeque {
 public:
  using value_type = T;
  using const_iterator = IndexIterator<const SharedDeque, const T>;

  static constexpr std::size_t kChunk = 32;

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  const T& operator[](std::size_t index) const {
    const std::size_t at = before_ + index;
    return chunks_[at / kChunk]->elements.data()[at % kChunk];
  }
  const T& front() const { return (*this)[0]; }
  const T& back() const { return (*this)[size_ - 1]; }
  const_iterator begin() const { return {this, 0}; }
  const_iterator end() const { return {this, size_}; }

  /// The reference lasts until this queue is copied.
  T& edit(std::size_t index) {
    INVARIANT(index < size_, "only an element is changed");
    const std::size_t at = before_ + index;
    return own(chunks_[at / kChunk]).data()[at % kChunk];
  }
  template <class... Parts>
  T& emplace_back(Parts&&... parts) {
    if ((before_ + size_) % kChunk == 0) [[unlikely]]
      add_chunk();
    Elements& last = own(chunks_.back());
    last.emplace_back(std::forward<Parts>(parts)...);
    ++size_;
    return last.back();
  }
  /// Prefetches what the next emplace_back() touches.
  void expect_append() const {
    if (chunks_.empty()) return;
    const Chunk* const last = chunks_.back().get();
    __builtin_prefetch(last);
    __builtin_prefetch(last->elements.data() + (before_ + size_) % kChunk);
  }
  T& push_back(T value) { return emplace_back(std::move(value)); }
  /// Memory of an element comes free with its chunk.
  void pop_front(std::size_t count = 1) {
    INVARIANT(count <= size_, "only elements are taken off the front");
    const std::size_t first = before_ / kChunk;
    size_ -= count;
    before_ += count;
    if (before_ / kChunk != first) drop_chunks(first);
  }
  /// Takes as many elements off the end as there are above `size`.
  void truncate(std::size_t size) {
    INVARIANT(size <= size_, "a cut makes it no longer");
    size_ = size;
    if (size == 0) before_ = 0;
    const std::size_t end = before_ + size;
    chunks_.resize((end + kChunk - 1) / kChunk);
    if (size == 0) return;
    const std::size_t left = end - (chunks_.size() - 1) * kChunk;
    if (chunks_.back()->elements.size() > left) own(chunks_.back()).resize(left);
  }

  friend bool operator==(const SharedDeque& a, const SharedDeque& b) {
    return a.size_ == b.size_ && std::equal(a.begin(), a.end(), b.begin());
  }

 private:
  using Elements = boost::container::static_vector<T, kChunk>;
  // Counted without a fence.
  struct Chunk : boost::intrusive_ref_counter<Chunk, boost::thread_unsafe_counter> {
    Elements elements;
  };
  using ChunkPtr = boost::intrusive_ptr<Chunk>;

  static Elements& own(ChunkPtr& chunk) {
    if (chunk->use_count() != 1) [[unlikely]]
      unshare(chunk);
    return chunk->elements;
  }
  [[gnu::noinline]] static void unshare(ChunkPtr& chunk) { chunk = ChunkPtr{new Chunk{*chunk}}; }
  [[gnu::noinline]] void add_chunk() { chunks_.push_back(ChunkPtr{new Chunk}); }
  // From `first` on, those that have no element any more. The others move up once that halves the list.
  [[gnu::noinline]] void drop_chunks(std::size_t first) {
    const std::size_t gone = before_ / kChunk;
    for (; first < gone; ++first) chunks_[first].reset();
    if (2 * gone < chunks_.size()) return;
    chunks_.erase(chunks_.begin(), chunks_.begin() + static_cast<std::ptrdiff_t>(gone));
    before_ %= kChunk;
  }

  std::vector<ChunkPtr> chunks_;
  std::size_t before_ = 0;  // places in them that have been popped
  std::size_t size_ = 0;
};

}  // namespace kafkasim
