// A vector for what there are mostly few of, and that is handed on often: the partitions of a message, the runs of a
// batch.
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

/// Reads as a std::vector; up to `kInside` elements lie in the object itself. Unlike boost's small_vector it moves
/// plain ones by one copy of a known number of bytes, without a look at them.
template <class T, std::uint32_t kInside>
class Few {
 public:
  using value_type = T;
  using iterator = T*;
  using const_iterator = const T*;

  Few() noexcept : data_{inside()} {}
  Few(std::initializer_list<T> values) : Few(values.begin(), values.end()) {}
  template <std::forward_iterator Iterator>
  Few(Iterator first, Iterator last) : Few{} {
    reserve(static_cast<std::size_t>(std::distance(first, last)));
    for (; first != last; ++first) emplace_back(*first);
  }
  Few(const Few& other) : Few{} { copy(other); }
  Few(Few&& other) noexcept : Few{} { take(other); }
  Few& operator=(const Few& other) {
    if (this == &other) return *this;
    clear();
    copy(other);
    return *this;
  }
  Few& operator=(Few&& other) noexcept {
    if (this == &other) return *this;
    release();
    data_ = inside();
    capacity_ = kInside;
    take(other);
    return *this;
  }
  ~Few() { release(); }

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
  const T& at(std::size_t index) const { return const_cast<Few*>(this)->at(index); }
  T& front() { return *data(); }
  const T& front() const { return *data(); }
  T& back() { return end()[-1]; }
  const T& back() const { return end()[-1]; }

  void reserve(std::size_t count) {
    if (count > capacity_) [[unlikely]]
      move_outside(count);
  }
  /// What it is made of does not lie in this vector.
  template <class... Parts>
  T& emplace_back(Parts&&... parts) {
    if (size_ == capacity_) [[unlikely]]
      move_outside(2 * std::size_t{size_} + 2);
    T* const made = std::construct_at(end(), std::forward<Parts>(parts)...);
    ++size_;
    return *made;
  }
  void push_back(const T& value) { emplace_back(value); }
  void push_back(T&& value) { emplace_back(std::move(value)); }
  void pop_back() { cut_to(size() - 1); }
  T* insert(const T* before, T value) {
    const std::ptrdiff_t index = before - begin();
    T* place = &emplace_back(value);
    for (T* const wanted = begin() + index; place != wanted; --place) *place = std::move(place[-1]);
    *place = std::move(value);
    return place;
  }
  T* erase(const T* which) {
    T* const place = begin() + (which - begin());
    for (T *at = place, *const last = end() - 1; at != last; ++at) *at = std::move(at[1]);
    pop_back();
    return place;
  }
  template <class Predicate>
  void erase_if(Predicate drop) {
    cut_to(static_cast<std::size_t>(std::remove_if(begin(), end(), drop) - begin()));
  }
  /// Takes as many elements off the end as there are above `size`.
  void cut_to(std::size_t size) {
    INVARIANT(size <= size_, "a cut makes it no longer");
    std::destroy(begin() + size, end());
    size_ = static_cast<std::uint32_t>(size);
  }
  void clear() { cut_to(0); }

  friend bool operator==(const Few& a, const Few& b) { return std::equal(a.begin(), a.end(), b.begin(), b.end()); }

 private:
  T* inside() { return reinterpret_cast<T*>(inside_.data()); }
  bool outside() const { return static_cast<const void*>(data_) != inside_.data(); }

  // Into one that is empty.
  void copy(const Few& other) {
    if (other.empty()) return;
    reserve(other.size_);
    if constexpr (!std::is_trivially_copyable_v<T>)
      std::uninitialized_copy(other.begin(), other.end(), begin());
    else if (outside() || other.outside())
      std::memcpy(data(), other.data(), other.size() * sizeof(T));
    else
      inside_ = other.inside_;
    size_ = other.size_;
  }
  // Into one that is as new.
  void take(Few& other) noexcept {
    size_ = std::exchange(other.size_, 0);
    if (other.outside()) {
      data_ = std::exchange(other.data_, other.inside());
      capacity_ = std::exchange(other.capacity_, kInside);
    } else if constexpr (!std::is_trivially_copyable_v<T>) {
      relocate(other.data_, size_, data_);
    } else if (size_ > 0) {
      inside_ = other.inside_;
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
    if (outside()) std::allocator<T>{}.deallocate(data_, capacity_);
  }
  [[gnu::noinline]] void move_outside(std::size_t capacity) {
    INVARIANT(capacity <= 0xffff'ffff, "a few are counted in 32 bits");
    T* const places = std::allocator<T>{}.allocate(capacity);
    relocate(data_, size_, places);
    if (outside()) std::allocator<T>{}.deallocate(data_, capacity_);
    data_ = places;
    capacity_ = static_cast<std::uint32_t>(capacity);
  }

  T* data_;
  std::uint32_t size_ = 0;
  std::uint32_t capacity_ = kInside;
  alignas(T) std::array<std::byte, kInside * sizeof(T)> inside_;
};

}  // namespace kafkasim
