// What people get wrong when they type YAML, told where it began: a parser complains where it gave up, or takes half
// the file for one text.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

using SourceLines = std::vector<std::string_view>;
SourceLines source_lines(std::string_view text);

/// Counted from 0, in bytes.
struct Spot {
  std::size_t line = 0, column = 0;
};

/// Behind the closing quote of the text whose opening one stands at `at`. Nothing when a line comes first that can only
/// be a key or an item, or the end of the file.
std::optional<Spot> end_of_quote(const SourceLines& lines, Spot at);

struct Slip {
  Spot at;
  std::string message;
};

/// Of a file that is no YAML: the first of the usual slips; nothing when there is none.
std::optional<Slip> find_slip(const SourceLines& lines);

inline constexpr const char* kOpenQuote =
    "this quotation mark is not closed on its line, so the following lines are read as quoted text";

}  // namespace kafkasim::sim
