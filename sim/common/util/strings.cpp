#include "sim/common/util/strings.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <locale>

// Optimized copies of the members of std::string and std::string_view. In C++20, libstdc++ leaves them to the program,
// and the files that are not HOT would otherwise call their own unoptimized copies. The linker prefers these.
#ifdef __GLIBCXX__
template class std::basic_string<char>;
template class std::basic_string_view<char>;
#endif

namespace kafkasim::sim {
namespace {

using CharacterRange = boost::iterator_range<const char*>;

CharacterRange characters_of_text(std::string_view text) { return {text.data(), text.data() + text.size()}; }

}  // namespace

std::string_view trimmed(std::string_view text) {
  const CharacterRange kept =
      boost::trim_copy_if(characters_of_text(text), [](char c) { return c == ' ' || c == '\t' || c == '\n'; });
  return {kept.begin(), kept.size()};
}

std::vector<std::string_view> split_at(std::string_view text, std::string_view separators) {
  const auto finder = boost::token_finder([&](char c) { return separators.contains(c); });
  const CharacterRange whole = characters_of_text(text);
  std::vector<std::string_view> parts;
  for (auto part = boost::make_split_iterator(whole, finder); !part.eof(); ++part)
    if (part->begin() != whole.end()) parts.emplace_back(part->begin(), part->size());
  return parts;
}

std::vector<std::string_view> text_lines(std::string_view text) {
  std::vector<std::string_view> lines = split_at(text, "\n");
  for (std::string_view& line : lines)
    if (line.ends_with('\r')) line.remove_suffix(1);
  return lines;
}

std::vector<std::string> list_items(std::string_view text, std::string_view separators) {
  std::vector<std::string> items;
  for (const std::string_view part : split_at(text, separators))
    if (const std::string_view item = trimmed(part); !item.empty()) items.emplace_back(item);
  return items;
}

bool has_word(std::string_view list, std::string_view word) {
  return !word.empty() && !word.contains(" ") &&
         (" " + std::string{list} + " ").contains(" " + std::string{word} + " ");
}

std::string lower_case(std::string_view text) {
  return boost::to_lower_copy(std::string{text}, std::locale::classic());
}

std::string upper_case(std::string_view text) {
  return boost::to_upper_copy(std::string{text}, std::locale::classic());
}

std::string with_all_replaced(std::string_view text, std::string_view part, std::string_view replacement) {
  return boost::replace_all_copy(std::string{text}, part, replacement);
}

std::size_t typo_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> two_back(b.size() + 1), previous(b.size() + 1), row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::swap(two_back, previous);
    std::swap(previous, row);
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      row[j] = std::min({previous[j] + 1, row[j - 1] + 1, previous[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
        row[j] = std::min(row[j], two_back[j - 2] + 1);
    }
  }
  return row.back();
}

}  // namespace kafkasim::sim
