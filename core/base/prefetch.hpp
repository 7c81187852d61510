// A prefetch hint for loops over data that is no longer in the CPU cache. It changes no result.
#pragma once

#include <cstddef>

namespace kafkasim {

/// Asks the CPU to load `object` into its cache.
template <class T>
[[gnu::always_inline]] inline void prefetch(const T& object) {
  constexpr std::size_t kCacheLine = 64;
  const auto* const bytes = reinterpret_cast<const char*>(&object);
  for (std::size_t offset = 0; offset < sizeof(T); offset += kCacheLine) __builtin_prefetch(bytes + offset);
  __builtin_prefetch(bytes + sizeof(T) - 1);
}

}  // namespace kafkasim
