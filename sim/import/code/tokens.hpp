// Splits Python, Go or JavaScript into tokens. The text may be a fragment, so no input is an error.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace kafkasim::sim::code {

struct Token {
  enum class Type : std::uint8_t { end, word, string, symbol };
  Type type = Type::end;
  std::string_view text;  // of a string: without its quotes; a number is a word
  int line = 0;

  /// Whether the token is one of these symbols.
  bool is(std::string_view symbols) const { return type == Type::symbol && symbols.contains(text); }
};

/// Omits the comments. The tokens refer to `text`.
std::vector<Token> tokens_of(std::string_view text, bool is_python);

}  // namespace kafkasim::sim::code
