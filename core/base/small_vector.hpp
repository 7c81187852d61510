// A vector with inline storage, for short lists that are moved often, such as the partitions of a message or the record
// runs of a batch.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <iterator>
#include <memory>
#include <type_traits>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim {

/// Has the interface of std::vector and stores up to `InlineCapacity` elements in the object itself. Unlike boost's
/// small_vector, it moves trivially copyable elements with one copy of a fixed number of bytes.
template <class T, std::uint32_t InlineCapacity>
class SmallVector {
 public:
  using value_type = T;
  using iterator = T*;
  using const_iterator = const T*;

  SmallVector() noexcept : data_{inline_data()} {}
  SmallVector(std::initializer_list<T> values) : SmallVector(values.begin(), values.end()) {}
  template <std::forward_iterator Iterator>
  SmallVector(Iterator first, Iterator last) : SmallVector{} {
    reserve(static_cast<std::size_t>(std::distance(first, last)));
    for (; first != last; ++first) emplace_back(*first);
  }
  SmallVector(const SmallVector& other) : SmallVector{} { copy_from(other); }
  SmallVector(SmallVector&& other) noexcept : SmallVector{} { move_from(other); }
  SmallVector& operator=(const SmallVector& other) {
    if (this == &other) return *this;
    clear();
    copy_from(other);
    return *this;
  }
  SmallVector& operator=(SmallVector&& other) noexcept {
    if (this == &other) return *this;
    release();
    data_ = inline_data();
    capacity_ = InlineCapacity;
    move_from(other);
    return *this;
  }
  ~SmallVector() { release(); }

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  T* data() { return data_; }
  const T* data() const { return data_; }
  T* begin() { return data(); }
  T* end() { return data() + size_; }
  const T* begin() const { return data(); }
  const T* end() const { return data() + size_; }
  T& operator[](std::size_t index) { return data()[index]; }
  const T& operator[](std::size_t index) const { return data()[index]; }
  T& at(std::size_t index) {
    INVARIANT(index < size_, "only an element is asked for");
    return data()[index];
  }
  const T& at(std::size_t index) const { return const_cast<SmallVector*>(this)->at(index); }
  T& front() { return *data(); }
  const T& front() const { return *data(); }
  T& back() { return end()[-1]; }
  const T& back() const { return end()[-1]; }

  void reserve(std::size_t count) {
    if (count > capacity_) [[unlikely]]
      move_to_heap(count);
  }
  /// The arguments must not refer to elements of this vector.
  template <class... Arguments>
  T& emplace_back(Arguments&&... arguments) {
    if (size_ == capacity_) [[unlikely]]
      move_to_heap(2 * std::size_t{size_} + 2);
    T* const element = std::construct_at(end(), std::forward<Arguments>(arguments)...);
    ++size_;
    return *element;
  }
  /// `value` must not be an element of this vector.
  void push_back(const T& value) { emplace_back(value); }
  void push_back(T&& value) { emplace_back(std::move(value)); }
  void pop_back() { truncate(size() - 1); }
  T* insert(const T* before, T value) {
    const std::ptrdiff_t index = before - begin();
    T* slot = &emplace_back(value);
    for (T* const target = begin() + index; slot != target; --slot) *slot = std::move(slot[-1]);
    *slot = std::move(value);
    return slot;
  }
  T* erase(const T* position) {
    T* const slot = begin() + (position - begin());
    if constexpr (std::is_trivially_copyable_v<T>)
      std::memmove(slot, slot + 1, static_cast<std::size_t>(end() - slot - 1) * sizeof(T));
    else
      for (T *next = slot, *const last = end() - 1; next != last; ++next) *next = std::move(next[1]);
    pop_back();
    return slot;
  }
  template <class Predicate>
  void erase_if(Predicate predicate) {
    truncate(static_cast<std::size_t>(std::remove_if(begin(), end(), predicate) - begin()));
  }
  /// Removes elements from the end until `size` are left.
  void truncate(std::size_t size) {
    INVARIANT(size <= size_, "a cut makes it no longer");
    std::destroy(begin() + size, end());
    size_ = static_cast<std::uint32_t>(size);
  }
  void clear() { truncate(0); }

  friend bool operator==(const SmallVector& a, const SmallVector& b) { return std::ranges::equal(a, b); }

 private:
  T* inline_data() { return reinterpret_cast<T*>(inline_storage_.data()); }
  bool on_heap() const { return static_cast<const void*>(data_) != inline_storage_.data(); }

  // This vector must be empty.
  void copy_from(const SmallVector& other) {
    if (other.empty()) return;
    reserve(other.size_);
    if constexpr (!std::is_trivially_copyable_v<T>)
      std::uninitialized_copy(other.begin(), other.end(), begin());
    else if (on_heap() || other.on_heap())
      std::memcpy(data(), other.data(), other.size() * sizeof(T));
    else
      inline_storage_ = other.inline_storage_;
    size_ = other.size_;
  }
  // This vector must be empty and use its inline storage.
  void move_from(SmallVector& other) noexcept {
    size_ = std::exchange(other.size_, 0);
    if (other.on_heap()) {
      data_ = std::exchange(other.data_, other.inline_data());
      capacity_ = std::exchange(other.capacity_, InlineCapacity);
    } else if constexpr (!std::is_trivially_copyable_v<T>) {
      relocate(other.data_, size_, data_);
    } else if (size_ > 0) {
      inline_storage_ = other.inline_storage_;
    }
  }

  static void relocate(T* from, std::size_t count, T* to) noexcept {
    for (; count > 0; --count, ++from, ++to) {
      std::construct_at(to, std::move(*from));
      std::destroy_at(from);
    }
  }
  void release() noexcept {
    std::destroy(begin(), end());
    if (on_heap()) std::allocator<T>{}.deallocate(data_, capacity_);
  }
  [[gnu::noinline]] void move_to_heap(std::size_t capacity) {
    INVARIANT(capacity <= 0xffff'ffff, "a few are counted in 32 bits");
    T* const storage = std::allocator<T>{}.allocate(capacity);
    relocate(data_, size_, storage);
    if (on_heap()) std::allocator<T>{}.deallocate(data_, capacity_);
    data_ = storage;
    capacity_ = static_cast<std::uint32_t>(capacity);
  }

  T* data_;
  std::uint32_t size_ = 0;
  std::uint32_t capacity_ = InlineCapacity;
  alignas(T) std::array<std::byte, InlineCapacity * sizeof(T)> inline_storage_;
};

}  // namespace kafkasim
