// Splits, trims and searches text. The interface hides Boost.StringAlgo, which takes a second to compile in every file
// that includes it. Only ASCII letters have a case.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace kafkasim::sim {

/// Removes spaces, tabs and line feeds from both ends.
std::string_view trimmed(std::string_view text);

/// The parts between any of the characters in `separators`. A separator at the end of the text starts no further part.
std::vector<std::string_view> split_at(std::string_view text, std::string_view separators);
/// The lines without their LF or CRLF.
std::vector<std::string_view> text_lines(std::string_view text);
/// The trimmed parts of split_at() that are not empty.
std::vector<std::string> list_items(std::string_view text, std::string_view separators = ",");

/// The items, which are texts or numbers, with `separator` between them. The default type allows a braced list.
template <class Range = std::vector<std::string>>
std::string joined(const Range& items, std::string_view separator) {
  return fmt::to_string(fmt::join(items, separator));
}

/// Whether `word` is in a list that is separated by spaces.
bool has_word(std::string_view list, std::string_view word);

std::string lower_case(std::string_view text);
std::string upper_case(std::string_view text);
std::string with_all_replaced(std::string_view text, std::string_view part, std::string_view replacement);

/// The number of insertions, deletions, replacements and swaps of adjacent letters that turn `a` into `b`.
std::size_t typo_distance(std::string_view a, std::string_view b);

}  // namespace kafkasim::sim
