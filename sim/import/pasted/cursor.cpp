#include "sim/import/pasted/cursor.hpp"

#include <algorithm>
#include <limits>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::pasted {
namespace {

std::size_t length_of_run(std::string_view text, std::string_view letters) {
  return std::min(text.find_first_not_of(letters), text.size());
}

std::size_t length_of_numbers(std::string_view text) {
  std::size_t end = length_of_run(text, kDigits);
  while (end > 0 && text.substr(end).starts_with(',')) {
    const std::size_t next = end + (text.substr(end).starts_with(", ") ? 2 : 1);
    const std::size_t digits = length_of_run(text.substr(next), kDigits);
    if (digits == 0) break;
    end = next + digits;
  }
  return end;
}

// Returns kAbsent if the symbol is not a placeholder.
std::size_t length_of_placeholder(char symbol, std::string_view text) {
  if (symbol == '#') return length_of_run(text, kDigits);
  if (symbol == '@') return length_of_numbers(text);
  if (symbol == '%') return length_of_run(text, kNameLetters);
  return symbol == '*' ? before(text, " ").size() : kAbsent;
}

std::string_view take_alternative(std::string_view& alternatives) {
  const std::size_t end = alternatives.find('|');
  const std::string_view first{alternatives.data(), end == kAbsent ? alternatives.size() : end};
  alternatives.remove_prefix(end == kAbsent ? first.size() : end + 1);
  return first;
}

}  // namespace

std::string_view Cursor::rest() const {
  std::string_view text = rest_;
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  return text;
}

bool Cursor::take(std::string_view pattern, std::string* captured) {
  std::string_view text = rest();
  std::string_view last;
  for (const char symbol : pattern) {
    if (const std::size_t length = length_of_placeholder(symbol, text); length != kAbsent) {
      if (length == 0 && symbol != '@') return false;
      last = text.substr(0, length);
      text.remove_prefix(length);
    } else if (text.starts_with(symbol)) {
      text.remove_prefix(1);
    } else if (symbol != ' ') {
      return false;
    }
  }
  if (captured != nullptr) *captured = last;
  rest_ = text;
  return true;
}

std::string Cursor::take_until(std::string_view ends) {
  rest_ = rest();
  const std::string_view taken = rest_.substr(0, rest_.find_first_of(ends));
  rest_.remove_prefix(taken.size());
  return std::string{taken};
}

std::string Cursor::take_list() {
  std::string list = take_until(" ");
  while (list.ends_with(',') && !at_end()) list += take_until(" ");
  return list;
}

bool has_any(std::string_view text, std::string_view parts) {
  while (!parts.empty())
    if (text.contains(take_alternative(parts))) return true;
  return false;
}

bool begins_with_any(std::string_view text, std::string_view patterns) {
  while (!patterns.empty())
    if (Cursor{text}.take(take_alternative(patterns))) return true;
  return false;
}

bool consists_of(std::string_view text, std::string_view letters) {
  return !text.empty() && text.find_first_not_of(letters) == kAbsent;
}

std::string_view after(std::string_view text, std::string_view mark) {
  const std::size_t at = text.find(mark);
  return at == kAbsent ? "" : text.substr(at + mark.size());
}

std::string_view before(std::string_view text, std::string_view mark) { return text.substr(0, text.find(mark)); }

int id_in(std::string_view text) {
  if (!consists_of(text, kDigits)) return -1;
  const auto number = read_integer(text);
  return number && *number < std::numeric_limits<int>::max() ? static_cast<int>(*number) : -1;
}

}  // namespace kafkasim::sim::pasted
