// An optional value on the heap, so that a header can hold a class that it has only declared.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>

namespace kafkasim {

/// Holds a T or nothing. Unlike a pointer, it copies and compares the T, and passes on constness.
/// The class that holds it needs SPECIAL_MEMBERS and its constructors in a source file that includes the header of T.
template <class T>
class Boxed {
 public:
  using element_type = T;

  Boxed() = default;
  Boxed(const Boxed& other) : value_{other ? std::make_unique<T>(*other) : nullptr} {}
  Boxed(Boxed&&) noexcept = default;
  Boxed& operator=(const Boxed& other) {
    if (this != &other) value_ = Boxed{other}.value_;
    return *this;
  }
  Boxed& operator=(Boxed&&) noexcept = default;
  ~Boxed() = default;

  template <class... Arguments>
  T& emplace(Arguments&&... arguments) {
    value_ = std::make_unique<T>(std::forward<Arguments>(arguments)...);
    return *value_;
  }
  void reset() { value_.reset(); }

  explicit operator bool() const { return value_ != nullptr; }
  T* get() { return value_.get(); }
  const T* get() const { return value_.get(); }
  T& operator*() { return *value_; }
  const T& operator*() const { return *value_; }
  T* operator->() { return get(); }
  const T* operator->() const { return get(); }

  friend bool operator==(const Boxed& a, const Boxed& b) { return a && b ? *a == *b : !a && !b; }
  friend bool operator==(const Boxed& a, std::nullptr_t) { return !a; }

 private:
  std::unique_ptr<T> value_;
};

}  // namespace kafkasim
