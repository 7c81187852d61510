// A double-ended queue in a circular buffer. Once it has grown, adding and removing elements allocates nothing.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <memory>
#include <utility>

#include "core/base/index_iterator.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim {

/// Has the interface of std::deque, but adding an element may move the others. It allocates with the first element and
/// never shrinks.
///
/// Invariants: the capacity is 0 or a power of two; element i is in slot (head_ + i) modulo the capacity.
template <class T>
class RingBuffer {
 public:
  using value_type = T;
  using iterator = IndexIterator<RingBuffer, T>;
  using const_iterator = IndexIterator<const RingBuffer, const T>;

  RingBuffer() = default;
  RingBuffer(const RingBuffer& other) : RingBuffer{} {
    if (!other.empty()) reallocate(std::bit_ceil(other.size_));
    for (const T& value : other) emplace_back(value);
  }
  RingBuffer(RingBuffer&& other) noexcept { swap(other); }
  RingBuffer& operator=(const RingBuffer& other) {
    if (this != &other) RingBuffer{other}.swap(*this);
    return *this;
  }
  RingBuffer& operator=(RingBuffer&& other) noexcept {
    RingBuffer{std::move(other)}.swap(*this);
    return *this;
  }
  ~RingBuffer() {
    clear();
    if (slots_ != nullptr) std::allocator<T>{}.deallocate(slots_, mask_ + 1);
  }

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  T& operator[](std::size_t index) { return slots_[(head_ + index) & mask_]; }
  const T& operator[](std::size_t index) const { return slots_[(head_ + index) & mask_]; }
  T& front() { return slots_[head_]; }
  const T& front() const { return slots_[head_]; }
  T& back() { return (*this)[size_ - 1]; }
  const T& back() const { return (*this)[size_ - 1]; }
  iterator begin() { return {this, 0}; }
  iterator end() { return {this, size_}; }
  const_iterator begin() const { return {this, 0}; }
  const_iterator end() const { return {this, size_}; }

  /// The arguments must not refer to elements of this buffer.
  template <class... Arguments>
  T& emplace_back(Arguments&&... arguments) {
    grow_if_full();
    T* const element = std::construct_at(&(*this)[size_], std::forward<Arguments>(arguments)...);
    ++size_;
    return *element;
  }
  void push_back(const T& value) { emplace_back(value); }
  void push_back(T&& value) { emplace_back(std::move(value)); }
  void push_front(T value) {
    grow_if_full();
    head_ = (head_ - 1) & mask_;
    std::construct_at(&front(), std::move(value));
    ++size_;
  }
  void pop_front() {
    INVARIANT(size_ > 0, "an empty queue has no front");
    std::destroy_at(&front());
    head_ = (head_ + 1) & mask_;
    --size_;
  }
  void pop_back() {
    INVARIANT(size_ > 0, "an empty queue has no back");
    std::destroy_at(&back());
    --size_;
  }
  /// Inserts `value` at `index`. The earlier elements move, so this is fast only near the front.
  void insert(std::size_t index, T value) {
    INVARIANT(index <= size_, "an element joins the others");
    push_front(std::move(value));
    for (std::size_t i = 0; i < index; ++i) std::swap((*this)[i], (*this)[i + 1]);
  }
  /// The earlier elements move, so this is fast only near the front.
  void erase(std::size_t index) {
    INVARIANT(index < size_, "only an element is erased");
    for (; index > 0; --index) (*this)[index] = std::move((*this)[index - 1]);
    pop_front();
  }
  template <class Predicate>
  void erase_if(Predicate predicate) {
    for (auto dropped = end() - std::remove_if(begin(), end(), predicate); dropped > 0; --dropped) pop_back();
  }
  void clear() {
    while (size_ > 0) pop_back();
  }

  friend bool operator==(const RingBuffer& a, const RingBuffer& b) { return std::ranges::equal(a, b); }

 private:
  void swap(RingBuffer& other) noexcept {
    std::swap(slots_, other.slots_);
    std::swap(mask_, other.mask_);
    std::swap(head_, other.head_);
    std::swap(size_, other.size_);
  }
  void grow_if_full() {
    if (size_ == mask_ + 1) [[unlikely]]
      reallocate(std::max<std::size_t>(2, 2 * size_));
  }
  [[gnu::noinline]] void reallocate(std::size_t capacity) {
    T* const slots = std::allocator<T>{}.allocate(capacity);
    for (std::size_t i = 0; i < size_; ++i) {
      std::construct_at(slots + i, std::move((*this)[i]));
      std::destroy_at(&(*this)[i]);
    }
    if (slots_ != nullptr) std::allocator<T>{}.deallocate(slots_, mask_ + 1);
    slots_ = slots;
    mask_ = capacity - 1;
    head_ = 0;
  }

  T* slots_ = nullptr;
  std::size_t mask_ = ~std::size_t{0};  // the capacity minus one
  std::size_t head_ = 0;
  std::size_t size_ = 0;
};

}  // namespace kafkasim
