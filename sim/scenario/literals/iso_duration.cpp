#include "sim/scenario/literals/iso_duration.hpp"

#include <cctype>
#include <cstdint>

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kLongestSeconds = 100LL * 365 * 24 * 3600;

struct IsoUnit {
  char letter;
  std::int64_t seconds;
  bool in_time_part;  // the unit comes after the T
};
constexpr IsoUnit kIsoUnits[] = {{'D', 86'400, false}, {'H', 3'600, true}, {'M', 60, true}, {'S', 1, true}};

bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }

// Consumes the leading digits. Returns -1 if there are none or the number is too large.
std::int64_t take_number(std::string_view& text) {
  std::size_t digits = 0;
  std::int64_t number = 0;
  for (; digits < text.size() && is_ascii_digit(text[digits]); ++digits) {
    number = number * 10 + (text[digits] - '0');
    if (number > kLongestSeconds) return -1;
  }
  text.remove_prefix(digits);
  return digits == 0 ? -1 : number;
}

// Consumes a fraction such as ".25", with at most nine digits. Returns nanoseconds.
std::int64_t take_fraction(std::string_view& text) {
  if (text.empty() || (text.front() != '.' && text.front() != ',')) return 0;
  text.remove_prefix(1);
  std::int64_t fraction = 0;
  for (std::int64_t unit = 100'000'000; unit > 0 && !text.empty() && is_ascii_digit(text.front()); unit /= 10) {
    fraction += unit * (text.front() - '0');
    text.remove_prefix(1);
  }
  return fraction;
}

}  // namespace

std::optional<Duration> read_iso_duration(std::string_view text) {
  if (text.empty() || std::toupper(static_cast<unsigned char>(text.front())) != 'P') return std::nullopt;
  text.remove_prefix(1);
  Duration span{};
  bool in_time_part = false, has_value = false;
  for (const IsoUnit& unit : kIsoUnits) {
    if (unit.in_time_part && !in_time_part && !text.empty() &&
        std::toupper(static_cast<unsigned char>(text.front())) == 'T') {
      in_time_part = true;
      has_value = false;  // something has to follow the T
      text.remove_prefix(1);
    }
    if (unit.in_time_part != in_time_part) continue;
    std::string_view rest = text;
    const std::int64_t number = take_number(rest);
    const std::int64_t fraction = unit.letter == 'S' ? take_fraction(rest) : 0;
    if (number < 0 || rest.empty() || std::toupper(static_cast<unsigned char>(rest.front())) != unit.letter) continue;
    if (number > kLongestSeconds / unit.seconds) return std::nullopt;
    span += std::chrono::seconds{number * unit.seconds} + Duration{fraction};
    text = rest.substr(1);
    has_value = true;
  }
  if (!has_value || !text.empty()) return std::nullopt;
  return span;
}

std::string iso_duration(Duration span) {
  const std::int64_t whole = std::chrono::duration_cast<std::chrono::seconds>(span).count();
  std::string fraction = std::to_string(1'000'000'000 + (span - std::chrono::seconds{whole}).count()).substr(1);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  std::string text = "PT";
  if (whole >= 3600) text += std::to_string(whole / 3600) + "H";
  if (whole % 3600 >= 60) text += std::to_string(whole % 3600 / 60) + "M";
  if (whole % 60 > 0 || !fraction.empty() || text.size() == 2)
    text += std::to_string(whole % 60) + (fraction.empty() ? "" : "." + fraction) + "S";
  return text;
}

}  // namespace kafkasim::sim
