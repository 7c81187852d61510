// Strict UTF-8 decoding: overlong forms and surrogates are invalid.
#pragma once

#include <cstddef>
#include <string_view>

namespace kafkasim::sim {

struct Utf8Character {
  char32_t code = 0;
  std::size_t bytes = 0;  // the encoded length; 0 if the bytes are not valid UTF-8
};

/// Decodes the first character of `text`, which must not be empty.
Utf8Character first_character(std::string_view text);

/// Returns the offset of the first byte that is not valid UTF-8, or npos if the text is valid.
std::size_t find_invalid_utf8(std::string_view text);

}  // namespace kafkasim::sim
