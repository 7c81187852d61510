#include "sim/scenario/expression/expression_hints.hpp"

#include <algorithm>
#include <iterator>

#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

struct LineSlip {
  std::string_view before, at;  // what stands on both sides of the place
  std::string_view mend;
};

constexpr LineSlip kSlips[] = {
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

ParseError with_mend(std::string_view text, ParseError error) {
  const std::size_t column = std::min(error.column, text.size());
  const std::string_view before = text.substr(0, column), rest = text.substr(column);
  if (rest.empty() || !error.unexpected) return error;
  if (static_cast<unsigned char>(rest.front()) >= 0x80) {  // the whole character, so that it can be named
    error.message =
        "unexpected '" + std::string{rest.substr(0, std::max<std::size_t>(first_character(rest).bytes, 1))} + "'";
    return error;
  }
  const auto* const slip = std::find_if(std::begin(kSlips), std::end(kSlips), [&](const LineSlip& one) {
    return before.ends_with(one.before) && rest.starts_with(one.at);
  });
  if (slip != std::end(kSlips)) error.message += "; " + std::string{slip->mend};
  return error;
}

}  // namespace kafkasim::sim
