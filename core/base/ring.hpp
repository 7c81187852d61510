// A queue in one block of memory that is used round and round: what joins and leaves it all the time allocates nothing.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <memory>
#include <utility>

#include "core/base/index_iterator.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim {

/// Reads as a std::deque, but an element that joins may move the others. It holds no memory before the first one, and
/// keeps what it has needed.
///
/// Invariants: the capacity is 0 or a power of two; element i lies in place (head_ + i) modulo the capacity.
template <class T>
class Ring {
 public:
  using value_type = T;
  using iterator = IndexIterator<Ring, T>;
  using const_iterator = IndexIterator<const Ring, const T>;

  Ring() = default;
  Ring(const Ring& other) : Ring{} {
    if (!other.empty()) move_to(std::bit_ceil(other.size_));
    for (const T& value : other) emplace_back(value);
  }
  Ring(Ring&& other) noexcept { swap(other); }
  Ring& operator=(const Ring& other) {
    if (this != &other) Ring{other}.swap(*this);
    return *this;
  }
  Ring& operator=(Ring&& other) noexcept {
    Ring{std::move(other)}.swap(*this);
    return *this;
  }
  ~Ring() {
    clear();
    if (places_ != nullptr) std::allocator<T>{}.deallocate(places_, mask_ + 1);
  }

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  T& operator[](std::size_t index) { return places_[(head_ + index) & mask_]; }
  const T& operator[](std::size_t index) const { return places_[(head_ + index) & mask_]; }
  T& front() { return places_[head_]; }
  const T& front() const { return places_[head_]; }
  T& back() { return (*this)[size_ - 1]; }
  const T& back() const { return (*this)[size_ - 1]; }
  iterator begin() { return {this, 0}; }
  iterator end() { return {this, size_}; }
  const_iterator begin() const { return {this, 0}; }
  const_iterator end() const { return {this, size_}; }

  /// What it is made of does not lie in this ring.
  template <class... Parts>
  T& emplace_back(Parts&&... parts) {
    make_room();
    T* const made = std::construct_at(&(*this)[size_], std::forward<Parts>(parts)...);
    ++size_;
    return *made;
  }
  void push_back(const T& value) { emplace_back(value); }
  void push_back(T&& value) { emplace_back(std::move(value)); }
  void push_front(T value) {
    make_room();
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
  /// So that it is the element `index`. Those before it move: it is meant for places near the front.
  void insert(std::size_t index, T value) {
    INVARIANT(index <= size_, "an element joins the others");
    push_front(std::move(value));
    for (std::size_t at = 0; at < index; ++at) std::swap((*this)[at], (*this)[at + 1]);
  }
  /// Likewise.
  void erase(std::size_t index) {
    INVARIANT(index < size_, "only an element is erased");
    for (; index > 0; --index) (*this)[index] = std::move((*this)[index - 1]);
    pop_front();
  }
  template <class Predicate>
  void erase_if(Predicate drop) {
    for (auto dropped = end() - std::remove_if(begin(), end(), drop); dropped > 0; --dropped) pop_back();
  }
  void clear() {
    while (size_ > 0) pop_back();
  }

  friend bool operator==(const Ring& a, const Ring& b) { return std::equal(a.begin(), a.end(), b.begin(), b.end()); }

 private:
  void swap(Ring& other) noexcept {
    std::swap(places_, other.places_);
    std::swap(mask_, other.mask_);
    std::swap(head_, other.head_);
    std::swap(size_, other.size_);
  }
  void make_room() {
    if (size_ == mask_ + 1) [[unlikely]]
      move_to(std::max<std::size_t>(2, 2 * size_));
  }
  [[gnu::noinline]] void move_to(std::size_t capacity) {
    T* const places = std::allocator<T>{}.allocate(capacity);
    for (std::size_t at = 0; at < size_; ++at) {
      std::construct_at(places + at, std::move((*this)[at]));
      std::destroy_at(&(*this)[at]);
    }
    if (places_ != nullptr) std::allocator<T>{}.deallocate(places_, mask_ + 1);
    places_ = places;
    mask_ = capacity - 1;
    head_ = 0;
  }

  T* places_ = nullptr;
  std::size_t mask_ = ~std::size_t{0};  // the capacity less one
  std::size_t head_ = 0;
  std::size_t size_ = 0;
};

}  // namespace kafkasim
