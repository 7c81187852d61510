#include "sim/scenario/literals/number_parser.hpp"

#include <algorithm>
#include <array>
#include <expected>
#include <limits>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {

namespace {

__extension__ typedef __int128 SignedWide;

constexpr std::array<Unit, 10> kDurations{{{"ns", 1},
                                           {"us", 1'000},
                                           {"ms", 1'000'000},
                                           {"s", 1'000'000'000},
                                           {"min", 60'000'000'000},
                                           {"h", 3'600'000'000'000},
                                           {"d", 86'400'000'000'000},
                                           {"µs", 1'000},
                                           {"μs", 1'000},
                                           {"m", 60'000'000'000}}};
constexpr std::array<Unit, 9> kSizes{{{"B", 1},
                                      {"KiB", 1LL << 10},
                                      {"MiB", 1LL << 20},
                                      {"GiB", 1LL << 30},
                                      {"TiB", 1LL << 40},
                                      {"KB", 1'000},
                                      {"MB", 1'000'000},
                                      {"GB", 1'000'000'000},
                                      {"TB", 1'000'000'000'000}}};
constexpr std::array<Unit, 12> kBandwidths{{{"bit/s", 1},
                                            {"kbit/s", 1'000},
                                            {"Mbit/s", 1'000'000},
                                            {"Gbit/s", 1'000'000'000},
                                            {"B/s", 8},
                                            {"KB/s", 8'000},
                                            {"MB/s", 8'000'000},
                                            {"GB/s", 8'000'000'000},
                                            {"KiB/s", 8LL << 10},
                                            {"MiB/s", 8LL << 20},
                                            {"GiB/s", 8LL << 30},
                                            {"Tbit/s", 1'000'000'000'000}}};

bool digit(char c) { return c >= '0' && c <= '9'; }

/// Length of the number that `text` begins with.
std::size_t number_length(std::string_view text) {
  std::size_t i = 0;
  if (i < text.size() && (text[i] == '+' || text[i] == '-')) ++i;
  while (i < text.size() && (digit(text[i]) || text[i] == '.')) ++i;
  return i;
}

/// "1,000", "1_000", "1 000" or "1,5": what stands between the digits is no part of a number here. A comma may mean
/// either thing, so the value is left to its author.
bool has_separator(std::string_view text) {
  const std::size_t length = number_length(text);
  return length > 0 && length + 1 < text.size() &&
         std::string_view{",_' "}.find(text[length]) != std::string_view::npos && digit(text[length + 1]);
}
constexpr std::string_view kSeparator = "contains a separator; use a point for decimals and no thousands separator";

/// What people write for a unit.
struct UnitAlias {
  std::string_view written, meant;
};
constexpr std::array<UnitAlias, 39> kAliases{{{"mins", "min"},
                                              {"minute", "min"},
                                              {"minutes", "min"},
                                              {"sec", "s"},
                                              {"secs", "s"},
                                              {"second", "s"},
                                              {"seconds", "s"},
                                              {"msec", "ms"},
                                              {"msecs", "ms"},
                                              {"millis", "ms"},
                                              {"milliseconds", "ms"},
                                              {"usec", "us"},
                                              {"micros", "us"},
                                              {"microseconds", "us"},
                                              {"nanos", "ns"},
                                              {"hr", "h"},
                                              {"hrs", "h"},
                                              {"hour", "h"},
                                              {"hours", "h"},
                                              {"day", "d"},
                                              {"days", "d"},
                                              {"byte", "B"},
                                              {"bytes", "B"},
                                              {"kbps", "kbit/s"},
                                              {"Kbps", "kbit/s"},
                                              {"Mbps", "Mbit/s"},
                                              {"mbps", "Mbit/s"},
                                              {"Gbps", "Gbit/s"},
                                              {"gbps", "Gbit/s"},
                                              {"kb/s", "kbit/s"},
                                              {"Kb/s", "kbit/s"},
                                              {"Mb/s", "Mbit/s"},
                                              {"Gb/s", "Gbit/s"},
                                              {"Mbit", "Mbit/s"},
                                              {"Gbit", "Gbit/s"},
                                              {"k", "KB"},
                                              {"K", "KB"},
                                              {"M", "MB"},
                                              {"G", "GB"}}};

/// Letters alike but for their case; a B is a byte and a b a bit where both are known.
bool same_letters(std::string_view a, std::string_view b, bool bits) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [&](char x, char y) {
    const bool about_bits = bits && (x | 0x20) == 'b';
    return about_bits ? x == y : (x | 0x20) == (y | 0x20);
  });
}

std::string unit_hint(std::string_view number, std::string_view unit, std::span<const Unit> units) {
  const auto mend = [&](std::string_view meant) {
    return "; did you mean '" + std::string(number) + std::string(meant) + "'?";
  };
  const auto known = [&](std::string_view name) {
    return std::any_of(units.begin(), units.end(), [&](const Unit& one) { return one.name == name; });
  };
  for (const UnitAlias& alias : kAliases)
    if (alias.written == unit && known(alias.meant)) return mend(alias.meant);
  for (const Unit& one : units)
    if (same_letters(unit, one.name, known("bit/s"))) return mend(one.name);
  return {};
}

/// "1min 30s", "00:01:30", "2s-3s": no single number with a unit, yet everybody knows what is meant. Empty: none of
/// them.
std::string compound_duration(std::string_view text) {
  constexpr std::size_t kLongest = 40;  // bounds the recursion through read_duration()
  if (text.size() > kLongest) return {};
  const auto seconds = [&](std::int64_t count) {
    return in_quotes(text) + ": a duration must be one number with one unit; write " + std::to_string(count) + "s";
  };
  if (text.find(':') != std::string_view::npos) {  // minutes and seconds, hours before them
    std::int64_t sum = 0;
    for (std::string_view rest = text;;) {
      const std::string_view part = rest.substr(0, rest.find(':'));
      if (part.empty() || part.size() > 4 || !std::all_of(part.begin(), part.end(), digit)) return {};
      std::int64_t value = 0;
      for (const char c : part) value = value * 10 + (c - '0');
      sum = sum * 60 + value;
      if (sum > 1'000'000'000'000) return {};
      if (part.size() == rest.size()) return seconds(sum);
      rest.remove_prefix(part.size() + 1);
    }
  }
  const std::size_t behind = text.find_first_not_of("0123456789.");
  const std::size_t next = text.find_first_of("0123456789", std::min(behind, text.size()));
  if (next == std::string_view::npos || behind == 0) return {};
  const std::string_view first = trimmed(text.substr(0, next));
  if (first.ends_with('-')) {
    const std::string_view low = trimmed(first.substr(0, first.size() - 1));
    if (read_duration(low) && read_duration(text.substr(next)))
      return in_quotes(text) + " is a range: write " + std::string(low) + ".." + std::string(text.substr(next));
    return {};
  }
  const auto one = read_duration(first), other = read_duration(text.substr(next));
  if (!one || !other) return {};
  const std::int64_t sum = (*one + *other).count();
  return sum % 1'000'000'000 == 0 ? seconds(sum / 1'000'000'000) : std::string{};
}

/// The syntax errors of a number that callers report in their own way.
enum class NumberSyntax : std::uint8_t { other, not_a_number, separator, leading_zero };

struct DecimalError {
  std::string message;
  NumberSyntax syntax;
};

std::expected<Decimal, DecimalError> scan_decimal(std::string_view text) {
  const std::string_view whole = text;
  const auto bad = [&](std::string_view why, NumberSyntax syntax) {
    return std::unexpected(DecimalError{in_quotes(whole) + " " + std::string(why), syntax});
  };
  bool negative = false;
  if (!text.empty() && (text[0] == '+' || text[0] == '-')) {
    negative = text[0] == '-';
    text.remove_prefix(1);
  }
  if (text.empty() || !digit(text[0])) return bad("is not a number", NumberSyntax::not_a_number);
  if (has_separator(text)) return bad(kSeparator, NumberSyntax::separator);
  if (text.size() > 1 && text[0] == '0' && digit(text[1]))
    return bad("has a leading zero; remove the zero", NumberSyntax::leading_zero);
  Decimal result;
  bool fraction = false;
  for (const char c : text) {
    if (c == '.' && !fraction) {
      fraction = true;
      continue;
    }
    if (!digit(c)) return bad("is not a number", NumberSyntax::not_a_number);
    if (__builtin_mul_overflow(result.digits, std::int64_t{10}, &result.digits) ||
        __builtin_add_overflow(result.digits, std::int64_t{c - '0'}, &result.digits) || result.scale > 17)
      return bad("has too many digits", NumberSyntax::other);
    result.scale += fraction ? 1 : 0;
  }
  if (text.back() == '.') return bad("is not a number", NumberSyntax::not_a_number);
  if (negative) result.digits = -result.digits;
  return result;
}

}  // namespace

std::expected<Decimal, std::string> read_decimal(std::string_view text) {
  return scan_decimal(text).transform_error([](const DecimalError& error) { return error.message; });
}

std::expected<std::int64_t, std::string> read_with_unit(std::string_view text, std::span<const Unit> units,
                                                        std::string_view what, std::string_view example) {
  text = trimmed(text);
  const std::size_t length = number_length(text);
  const std::string_view number = text.substr(0, length);
  const std::string_view unit = trimmed(text.substr(length));
  const std::string wanted = std::string(what) + ", such as " + std::string(example);
  const auto bad = [&](const std::string& why) { return std::unexpected(why); };
  const auto value = read_decimal(number);
  if (length == 0 || number == "-" || number == "+") return bad(in_quotes(text) + " is not " + wanted);
  if (!value) return bad(value.error());
  if (has_separator(text)) return bad(in_quotes(text) + " " + std::string(kSeparator));
  if (unit.empty()) {
    if (value->digits == 0) return 0;
    return bad(in_quotes(text) + " has no unit; write " + wanted);
  }
  for (const Unit& known : units) {
    if (known.name != unit) continue;
    SignedWide scaled = static_cast<SignedWide>(value->digits) * known.factor;
    SignedWide divisor = 1;
    for (int i = 0; i < value->scale; ++i) divisor *= 10;
    if (scaled % divisor != 0)
      return bad(in_quotes(text) + " is too precise; the resolution is 1" + std::string(units[0].name));
    scaled /= divisor;
    if (scaled > std::numeric_limits<std::int64_t>::max() / 4 ||
        scaled < -(std::numeric_limits<std::int64_t>::max() / 4))
      return bad(in_quotes(text) + " is too large");
    return static_cast<std::int64_t>(scaled);
  }
  return bad(in_quotes(text) + ": unknown unit " + in_quotes(unit) + " for " + wanted + unit_hint(number, unit, units));
}

std::span<const Unit> duration_units() { return kDurations; }
std::span<const Unit> size_units() { return kSizes; }

std::expected<std::int64_t, std::string> read_integer(std::string_view text) {
  text = trimmed(text);
  const auto value = scan_decimal(text);
  if (!value && value.error().syntax != NumberSyntax::not_a_number) return std::unexpected(value.error().message);
  if (!value || value->scale != 0) return std::unexpected(in_quotes(text) + " is not a whole number");
  return value->digits;
}

bool has_leading_zero(std::string_view text) {
  const auto value = scan_decimal(trimmed(text));
  return !value && value.error().syntax == NumberSyntax::leading_zero;
}

std::expected<Duration, std::string> read_duration(std::string_view text, bool signed_too) {
  text = trimmed(text);
  if (text.find("..") != std::string_view::npos)
    return std::unexpected(in_quotes(text) + " is a range; write a single duration, such as 10ms");
  if (!signed_too && !text.empty() && (text[0] == '-' || text[0] == '+'))
    return std::unexpected(in_quotes(text) + " has a sign; write a duration without one, such as 10ms");
  if (std::string problem = compound_duration(text); !problem.empty()) return std::unexpected(std::move(problem));
  const auto value = read_with_unit(text, kDurations, "a duration", "250us, 10ms, 2.5s or 3min");
  return value.transform([](std::int64_t ns) { return Duration{ns}; });
}

std::expected<DurationRange, std::string> read_draw(std::string_view text) {
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos)
    return read_duration(text).transform([](Duration value) { return DurationRange{value, value}; });
  const auto low = read_duration(text.substr(0, dots));
  const auto high = read_duration(text.substr(dots + 2));
  if (!low) return std::unexpected(low.error());
  if (!high) return std::unexpected(high.error());
  if (*high < *low) return std::unexpected(in_quotes(text) + " ends before it starts");
  return DurationRange{*low, *high};
}

std::expected<std::int64_t, std::string> read_size(std::string_view text) {
  const auto value = read_with_unit(text, kSizes, "a size", "512B, 16KiB or 1MB");
  if (value && *value < 0) return std::unexpected(in_quotes(text) + " is negative");
  return value;
}

std::expected<std::int64_t, std::string> read_bandwidth(std::string_view text) {
  const auto value = read_with_unit(text, kBandwidths, "a bandwidth", "1Gbit/s or 50MB/s");
  if (value && *value <= 0) return std::unexpected(in_quotes(text) + ": a bandwidth must be above 0");
  return value;
}

std::expected<std::int64_t, std::string> read_throughput(std::string_view text) {
  const auto value = read_bandwidth(text).transform([](std::int64_t bits) { return bits / 8; });
  if (value && *value == 0) return std::unexpected(in_quotes(text) + " is less than a byte per second");
  return value;
}

Ratio to_ratio(const Decimal& value) {
  std::int64_t denominator = 1;
  for (int i = 0; i < value.scale; ++i) denominator *= 10;
  const std::int64_t common = std::gcd(value.digits, denominator);
  return {value.digits / common, denominator / common};
}

namespace {

/// The power of ten that follows a number: 3 for "k" and "e3", and 0 for "". Other text has no known value.
std::optional<int> power_of_ten(std::string_view suffix) {
  if (suffix.empty()) return 0;
  if (suffix == "k" || suffix == "K") return 3;
  if (suffix == "M") return 6;
  if (suffix.front() != 'e' && suffix.front() != 'E') return std::nullopt;
  const auto exponent = read_integer(suffix.substr(1));
  constexpr int kLargestExponent = 8;
  if (!exponent || *exponent < -kLargestExponent || *exponent > kLargestExponent) return std::nullopt;
  return static_cast<int>(*exponent);
}

/// A positive number times a power of ten, without an exponent.
std::string scaled_text(const Decimal& number, int power) {
  std::string digits = std::to_string(number.digits);
  if (power >= number.scale) return digits.append(static_cast<std::size_t>(power - number.scale), '0');
  const auto decimals = static_cast<std::size_t>(number.scale - power);
  if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
  return digits.insert(digits.size() - decimals, ".");
}

/// Suggests the rate that "1k/s", "1e3/s", "100msg/s" or "100/sec" means. It is empty if that value is not certain.
std::string rate_hint(std::string_view count, std::string_view unit) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 13> kUnits{{{"s", "s"},
                                                                                  {"S", "s"},
                                                                                  {"sec", "s"},
                                                                                  {"second", "s"},
                                                                                  {"seconds", "s"},
                                                                                  {"min", "min"},
                                                                                  {"m", "min"},
                                                                                  {"minute", "min"},
                                                                                  {"minutes", "min"},
                                                                                  {"h", "h"},
                                                                                  {"hr", "h"},
                                                                                  {"hour", "h"},
                                                                                  {"hours", "h"}}};
  const auto known = std::find_if(kUnits.begin(), kUnits.end(), [&](const auto& one) { return one.first == unit; });
  const std::size_t length = number_length(count);
  const auto number = read_decimal(count.substr(0, length));
  if (known == kUnits.end() || !number || number->digits <= 0) return {};
  std::string_view rest = trimmed(count.substr(length));
  for (const std::string_view noun : {"messages", "message", "msgs", "msg", "records", "record", "recs", "rec",
                                      "events", "event", "requests", "req", "ops"})
    if (rest.ends_with(noun)) rest = trimmed(rest.substr(0, rest.size() - noun.size()));
  const std::optional<int> power = power_of_ten(rest);
  if (!power) return {};
  return "; did you mean '" + scaled_text(*number, *power) + "/" + std::string(known->second) + "'?";
}

}  // namespace

std::expected<Ratio, std::string> read_rate_value(std::string_view text) {
  text = trimmed(text);
  const auto bad = [&](std::string_view why) { return std::unexpected(in_quotes(text) + " " + std::string(why)); };
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos) {
    const std::size_t per = text.find(" per ");
    const std::string meant = per == std::string_view::npos ? "" : rate_hint(text.substr(0, per), text.substr(per + 5));
    return bad("is not a rate, such as 2000/s, 10/min or 5/h" + meant);
  }
  const std::string_view unit = trimmed(text.substr(slash + 1));
  const auto count = scan_decimal(trimmed(text.substr(0, slash)));
  if (!count) {
    const bool separated = count.error().syntax == NumberSyntax::separator;
    return std::unexpected(count.error().message + (separated ? "" : rate_hint(trimmed(text.substr(0, slash)), unit)));
  }
  const std::int64_t seconds = unit == "s" ? 1 : unit == "min" || unit == "m" ? 60 : unit == "h" ? 3600 : 0;
  if (seconds == 0) return bad("is not a rate per s, min or h" + rate_hint(trimmed(text.substr(0, slash)), unit));
  if (count->digits <= 0 || count->scale > 6) return bad("is not a rate above 0");
  const Ratio number = to_ratio(*count);
  if (number.numerator / number.denominator > 100'000'000) return bad("is more than 100,000,000 per unit");
  const std::int64_t common = std::gcd(number.numerator, seconds);
  return Ratio{number.numerator / common, number.denominator * (seconds / common)};
}

std::expected<Ratio, std::string> read_share(std::string_view text) {
  text = trimmed(text);
  const auto bad = [&] { return std::unexpected(in_quotes(text) + " is not a share, such as 5%, 1/3 or 0.25"); };
  const std::size_t slash = text.find('/');
  Ratio share;
  if (slash != std::string_view::npos) {
    const auto top = read_integer(text.substr(0, slash));
    const auto bottom = read_integer(text.substr(slash + 1));
    if (!top || !bottom || *bottom <= 0) return bad();
    const std::int64_t common = std::gcd(*top, *bottom);
    share = {*top / common, *bottom / common};
  } else {
    const bool percent = text.ends_with('%');
    auto value = read_decimal(trimmed(percent ? text.substr(0, text.size() - 1) : text));
    if (!value || value->scale > 12) return bad();
    if (percent) value->scale += 2;
    share = to_ratio(*value);
  }
  if (share.numerator < 0 || share.numerator > share.denominator)
    return std::unexpected(
        in_quotes(text) + " is not between 0 and 1" +
        (!text.ends_with('%') && share.denominator == 1 && share.numerator > 1 && share.numerator <= 100
             ? "; write " + std::to_string(share.numerator) + "%"
             : ""));
  return share;
}

std::expected<bool, std::string> read_boolean(std::string_view text) {
  text = trimmed(text);
  if (text == "true" || text == "True" || text == "TRUE") return true;
  if (text == "false" || text == "False" || text == "FALSE") return false;
  return std::unexpected(in_quotes(text) + " is neither true nor false");
}

}  // namespace kafkasim::sim
