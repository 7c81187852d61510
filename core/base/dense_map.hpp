// A map with fast lookup for keys that are mostly consecutive numbers. It is used on the path of every batch.
#pragma once

#include <boost/container/flat_map.hpp>
#include <concepts>
#include <cstddef>

#include "core/base/ids.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim {

/// A sorted array. A lookup first tries the index `key - first key`, which is right if the keys have no gaps, as with
/// hosts, clients or the partitions of the first topic. Otherwise it does a binary search. An insertion moves the later
/// values.
template <class Key, class T>
class DenseMap : public boost::container::flat_map<Key, T> {
  using Base = boost::container::flat_map<Key, T>;

 public:
  using Base::Base;

  typename Base::iterator find(Key key) {
    const std::size_t index = expected_index(key);
    return is_at(index, key) ? this->nth(index) : search(key);
  }
  typename Base::const_iterator find(Key key) const { return const_cast<DenseMap*>(this)->find(key); }
  bool contains(Key key) const { return find(key) != this->end(); }
  T& operator[](Key key) {
    const std::size_t index = expected_index(key);
    return is_at(index, key) ? this->nth(index)->second : search_or_add(key);
  }
  T& at(Key key) {
    const std::size_t index = expected_index(key);
    return is_at(index, key) ? this->nth(index)->second : search_known(key);
  }
  const T& at(Key key) const { return const_cast<DenseMap*>(this)->at(key); }

 private:
  static std::size_t number(std::integral auto key) { return static_cast<std::size_t>(key); }
  static std::size_t number(TopicPartition tp) { return static_cast<std::size_t>(tp.partition); }
  template <class Tag, class Rep>
  static std::size_t number(Id<Tag, Rep> id) {
    return static_cast<std::size_t>(id.value());
  }

  // The index of `key` if no smaller key is missing.
  std::size_t expected_index(Key key) const { return this->empty() ? 0 : number(key) - number(this->begin()->first); }
  bool is_at(std::size_t index, Key key) const { return index < this->size() && this->nth(index)->first == key; }

  [[gnu::noinline]] typename Base::iterator search(Key key) {
    // The partitions of a later topic are often consecutive, too. Any one of them then gives the index of all.
    if constexpr (std::same_as<Key, TopicPartition>)
      for (std::size_t low = 0, high = this->size(); low < high;) {
        const std::size_t middle = (low + high) / 2;
        const TopicPartition probe = this->nth(middle)->first;
        if (probe.topic == key.topic) {
          if (const std::size_t index = middle + number(key) - number(probe); is_at(index, key))
            return this->nth(index);
          break;
        }
        if (probe.topic < key.topic)
          low = middle + 1;
        else
          high = middle;
      }
    return Base::find(key);
  }
  [[gnu::noinline]] T& search_or_add(Key key) {
    const auto found = search(key);
    return found != this->end() ? found->second : Base::operator[](key);
  }
  [[gnu::noinline]] T& search_known(Key key) {
    const auto found = search(key);
    INVARIANT(found != this->end(), "who is asked for is known");
    return found->second;
  }
};

template <class T>
using PartitionMap = DenseMap<TopicPartition, T>;

}  // namespace kafkasim
