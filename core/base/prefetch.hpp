// A hint to the processor, for walks through what has left its caches. It changes no result.
#pragma once

#include <cstddef>

namespace kafkasim {

/// `object` will be read soon.
template <class T>
[[gnu::always_inline]] inline void prefetch(const T& object) {
  constexpr std::size_t kLine = 64;
  const auto* const bytes = reinterpret_cast<const char*>(&object);
  for (std::size_t at = 0; at < sizeof(T); at += kLine) __builtin_prefetch(bytes + at);
  __builtin_prefetch(bytes + sizeof(T) - 1);
}

}  // namespace kafkasim
