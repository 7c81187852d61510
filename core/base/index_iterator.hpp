// A random-access iterator for any container that has operator[].
#pragma once

#include <cstddef>

#include <boost/iterator/iterator_facade.hpp>

namespace kafkasim {

/// Refers to an index, not to an element. A const iterator has a const `Owner` and a const `Value`.
template <class Owner, class Value>
class IndexIterator
    : public boost::iterator_facade<IndexIterator<Owner, Value>, Value, boost::random_access_traversal_tag, Value&> {
 public:
  IndexIterator() = default;
  IndexIterator(Owner* owner, std::size_t index) : owner_{owner}, index_{index} {}

  std::size_t index() const { return index_; }

 private:
  friend class boost::iterator_core_access;
  Value& dereference() const { return (*owner_)[index_]; }
  bool equal(const IndexIterator& other) const { return index_ == other.index_; }
  void increment() { ++index_; }
  void decrement() { --index_; }
  void advance(std::ptrdiff_t distance) { index_ += static_cast<std::size_t>(distance); }
  std::ptrdiff_t distance_to(const IndexIterator& other) const {
    return static_cast<std::ptrdiff_t>(other.index_ - index_);
  }

  Owner* owner_ = nullptr;
  std::size_t index_ = 0;
};

}  // namespace kafkasim
