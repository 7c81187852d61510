// Finds the key and the value at an error. It reads single lines, so it also works in a file that is not valid YAML.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// A range of bytes in a line.
struct LineSpan {
  std::size_t begin = 0, end = 0;
  bool empty() const { return begin == end; }
  bool touches(std::size_t column) const { return begin <= column && column <= end; }
  std::string in(std::string_view line) const { return std::string{line.substr(begin, end - begin)}; }
};

/// A key or a value as its writer sees it. Unlike in YAML, `f(a, b)` and `a[1]` are one scalar inside brackets, too.
struct LineScalar : LineSpan {
  bool is_key = false;
  bool quoted = false;  // the span excludes the quotes
  bool follows_key = false;
  char bracket = 0;  // the innermost open '{' or '['; 0 in block style
};
std::vector<LineScalar> scalars_of(std::string_view line);

/// An error in a text. Both numbers start at 0.
struct TextError {
  std::size_t line = 0, column = 0;
  std::string message;
  bool is_syntax = false;  // the text is not valid YAML
};

struct ErrorSite {
  const std::vector<std::string>& lines;
  const TextError& error;
  LineScalar scalar;  // at the error, or the next one
  LineSpan key{};     // empty for a list item
  LineSpan value{};   // empty for a map or a list; inside { } it includes the items without a key that follow it
  LineSpan item{};    // the key and the value
  LineSpan phrase{};  // the argument at the error if that is inside ( ), or else the value

  const std::string& line() const { return lines[error.line]; }
  std::string text(LineSpan span) const { return span.in(line()); }
};

/// The result refers to both arguments. It is empty if the error's line has no scalar.
std::optional<ErrorSite> site_of(const std::vector<std::string>& lines, const TextError& error);

}  // namespace kafkasim::sim
