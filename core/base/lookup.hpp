// Finds a value in a map or a short list, without an iterator that the caller must compare with end().
#pragma once

#include <iterator>
#include <type_traits>

namespace kafkasim {

/// The value of a key, or null.
template <class Map, class Key>
auto* find_value(Map& map, const Key& key) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : &found->second;
}

/// A copy of the value of a key, or `fallback`.
template <class Map, class Key>
auto value_or(const Map& map, const Key& key, std::remove_cvref_t<decltype(map.find(key)->second)> fallback) {
  const auto found = map.find(key);
  return found == map.end() ? fallback : found->second;
}

/// The first element that satisfies the predicate, or null.
template <class Range, class Predicate>
auto find_element(Range&& range, Predicate predicate) -> decltype(&*std::begin(range)) {
  for (auto& element : range)
    if (predicate(element)) return &element;
  return nullptr;
}

}  // namespace kafkasim
