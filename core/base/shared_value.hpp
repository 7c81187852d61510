// A value that many hold and none of them changes.
#pragma once

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <utility>

namespace kafkasim {

/// A pointer to an immutable T, or to nothing. Holders are counted without a fence: they belong to one thread.
/// Equal when both hold equal values, or none.
template <class T>
class SharedValue {
 public:
  using element_type = const T;

  SharedValue() = default;
  explicit SharedValue(T&& value) : node_{new Node{std::move(value)}} {}
  explicit SharedValue(const T& value) : node_{new Node{value}} {}

  explicit operator bool() const { return node_ != nullptr; }
  const T& operator*() const { return node_->value; }
  const T* operator->() const { return &node_->value; }
  void reset() { node_.reset(); }
  friend bool operator==(const SharedValue& a, const SharedValue& b) {
    return a.node_ == b.node_ || (a && b && *a == *b);  // mostly they share it
  }
  friend bool operator==(const SharedValue& a, std::nullptr_t) { return !a; }

 private:
  struct Node : boost::intrusive_ref_counter<Node, boost::thread_unsafe_counter> {
    explicit Node(T&& of) : value{std::move(of)} {}
    explicit Node(const T& of) : value{of} {}
    T value;
  };
  boost::intrusive_ptr<const Node> node_;
};

}  // namespace kafkasim
