#include "sim/scenario/expression/expression_hints.hpp"

#include <algorithm>
#include <iterator>

#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

struct ExpressionHint {
  std::string_view before, after;  // the text on each side of the error position
  std::string_view advice;
};

constexpr ExpressionHint kExpressionHints[] = {
    {"", "=>", "write >="},
    {"", "=<", "write <="},
    {"<", ">", "write !="},
    {"", "==", "a condition can have only one comparison"},
    {"", "=", "write =="},
    {"", "is ", "write =="},
    {"", "and ", "write each condition as a separate list item"},
    {"", "&", "write each condition as a separate list item"},
    {"", "or ", "for alternatives, write any: [CONDITION, CONDITION]"},
    {"", "|", "for alternatives, write any: [CONDITION, CONDITION]"},
    {"", "!", "write not, or !="},
    {"", ",", "write a list in [ ], and a number without commas"},
    {"broker ", "", "write only the broker's id"},
};

}  // namespace

ParseError with_hint(std::string_view text, ParseError error) {
  const std::size_t column = std::min(error.column, text.size());
  const std::string_view before = text.substr(0, column), rest = text.substr(column);
  if (rest.empty() || !error.unexpected) return error;
  if (static_cast<unsigned char>(rest.front()) >= 0x80) {  // show all bytes of a non-ASCII character
    error.message =
        "unexpected '" + std::string{rest.substr(0, std::max<std::size_t>(first_character(rest).bytes, 1))} + "'";
    return error;
  }
  const auto* const match = std::ranges::find_if(kExpressionHints, [&](const ExpressionHint& hint) {
    return before.ends_with(hint.before) && rest.starts_with(hint.after);
  });
  if (match != std::end(kExpressionHints)) error.message += "; " + std::string{match->advice};
  return error;
}

}  // namespace kafkasim::sim
