// UTF-8 as the standard defines it: no overlong forms, no surrogates.
#pragma once

#include <cstddef>
#include <string_view>

namespace kafkasim::sim {

struct Utf8Character {
  char32_t code = 0;
  std::size_t bytes = 0;  // 0: none begins there
};

/// Of a text that is not empty.
Utf8Character first_character(std::string_view text);

/// Offset of the first byte that belongs to no character; npos: there is none.
std::size_t broken_utf8(std::string_view text);

}  // namespace kafkasim::sim
