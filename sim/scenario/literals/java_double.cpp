#include "sim/scenario/literals/java_double.hpp"

#include <algorithm>
#include <limits>
#include <locale>
#include <sstream>
#include <string>

namespace kafkasim::sim {

namespace {

/// Consumes the leading digits and returns their number.
std::size_t take_digits(std::string_view& text) {
  const std::size_t count = std::min(text.find_first_not_of("0123456789"), text.size());
  text.remove_prefix(count);
  return count;
}

void take_sign(std::string_view& text) {
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
}

/// Whether the text is a decimal number. The type suffix must already be removed.
bool is_decimal_form(std::string_view text) {
  take_sign(text);
  std::size_t digits = take_digits(text);
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    digits += take_digits(text);
  }
  if (digits == 0) return false;
  if (text.starts_with('e') || text.starts_with('E')) {
    text.remove_prefix(1);
    take_sign(text);
    if (take_digits(text) == 0) return false;
  }
  return text.empty();
}

}  // namespace

std::optional<double> read_java_double(std::string_view text) {
  constexpr double kInfinity = std::numeric_limits<double>::infinity();
  if (text == "NaN" || text == "+NaN" || text == "-NaN") return std::numeric_limits<double>::quiet_NaN();
  if (text == "Infinity" || text == "+Infinity") return kInfinity;
  if (text == "-Infinity") return -kInfinity;
  const bool suffix = text.size() > 1 && std::string_view{"dDfF"}.contains(text.back());
  if (suffix && std::string_view{"0123456789."}.contains(text[text.size() - 2])) text.remove_suffix(1);
  if (!is_decimal_form(text)) return std::nullopt;
  std::istringstream in{std::string{text}};
  in.imbue(std::locale::classic());
  double value = 0;
  in >> value;
  // If the value is out of range, the stream fails and stores the largest value of that sign, or zero.
  if (in.fail() && value != 0) return value > 0 ? kInfinity : -kInfinity;
  return value;
}

}  // namespace kafkasim::sim
