// Turns an id into a number with the same order. The tables work on these numbers, so all their types share one code.
#pragma once

#include <cstdint>
#include <type_traits>

namespace kafkasim {

/// `key` is a small integer, an enumerator, an Id, a pair of those, or a type with a rank() such as TopicPartition.
template <class Key>
[[gnu::always_inline]] constexpr std::int64_t rank_of(Key key) {
  if constexpr (std::is_integral_v<Key> || std::is_enum_v<Key>) {
    static_assert(sizeof(Key) < sizeof(std::int64_t));
    return static_cast<std::int64_t>(key);
  } else if constexpr (requires { key.rank(); }) {
    return key.rank();
  } else if constexpr (requires { key.second; }) {
    static_assert(sizeof(Key) <= sizeof(std::int64_t));
    return rank_of(key.first) * (std::int64_t{1} << 32) + rank_of(key.second);
  } else {
    return key.value();
  }
}

}  // namespace kafkasim
