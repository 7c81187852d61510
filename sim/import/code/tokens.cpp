#include "sim/import/code/tokens.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/text.hpp"
#include "sim/import/pasted/cursor.hpp"

namespace kafkasim::sim::code {
namespace {

using pasted::before;

// Each length function returns 0 if the text begins with something else.
std::size_t comment_length(std::string_view text, bool is_python) {
  // A fragment does not show its language, so "// 2," counts as Python's division.
  const bool divides = text.starts_with("//") && (is_python || pasted::begins_with_any(text, "// #,|// #}|// #\n"));
  if (text.starts_with('#') || (text.starts_with("//") && !divides)) return before(text, "\n").size();
  return text.starts_with("/*") ? before(text, "*/").size() + 2 : 0;
}

// An apostrophe in a sentence has no second quote in its line, so it begins no string.
std::size_t string_length(std::string_view text, std::string_view quote) {
  if (!pasted::consists_of(quote, "\"'`")) return 0;
  const bool may_have_lines = quote.size() > 1 || quote == "`";
  for (std::size_t at = quote.size(); at < text.size() && (may_have_lines || text[at] != '\n');
       at += text[at] == '\\' ? 2 : 1)
    if (text.substr(at).starts_with(quote)) return at + quote.size();
  return 0;
}

std::size_t word_length(std::string_view text) {
  if (!pasted::begins_with_any(text.substr(0, 2), "#|-#")) return compose::name_length(text);
  return text.substr(0, text.find_first_not_of("0123456789._", 1)).size();
}

}  // namespace

std::vector<Token> tokens_of(std::string_view text, bool is_python) {
  constexpr std::string_view kCodeFence = "```";
  std::vector<Token> tokens;
  for (int line = 1; !text.empty();) {
    const std::string_view quote = text.substr(0, text.starts_with("'''") || text.starts_with(R"(""")") ? 3 : 1);
    std::size_t length = 1;
    if (const std::size_t comment = comment_length(text, is_python)) {
      length = std::min(comment, text.size());
    } else if (text.starts_with(kCodeFence)) {
      length = kCodeFence.size();
    } else if (const std::size_t quoted = string_length(text, quote)) {
      length = quoted;
      tokens.push_back({Token::Type::string, text.substr(quote.size(), length - 2 * quote.size()), line});
    } else if (!std::string_view{" \t\r\n"}.contains(text.substr(0, 1))) {
      const std::size_t word = word_length(text);
      length = std::max(length, word);
      tokens.push_back({word > 0 ? Token::Type::word : Token::Type::symbol, text.substr(0, length), line});
    }
    line += static_cast<int>(std::count(text.data(), text.data() + length, '\n'));
    text.remove_prefix(length);
  }
  return tokens;
}

}  // namespace kafkasim::sim::code
