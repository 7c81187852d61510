#include "sim/scenario/expression/value.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

__extension__ using Int128 = __int128;

// a - b as a fraction's sign: exact.
int compare(const Value& a, const Value& b) {
  const Int128 left = Int128{a.number} * b.divisor, right = Int128{b.number} * a.divisor;
  return left < right ? -1 : left > right ? 1 : 0;
}

bool before(const Value& a, const Value& b) {
  if (a.kind != b.kind) return a.kind < b.kind;
  if (const int order = compare(a, b); order != 0) return order < 0;
  return a.text < b.text;
}

// Units that can be compared: equal ones, counts with shares (12% is 12), anything with 0.
bool one_unit(const Value& a, const Value& b) {
  if (!a.is_number() || !b.is_number()) return false;
  return (a.kind == Value::Kind::duration) == (b.kind == Value::Kind::duration) || a.number == 0 || b.number == 0;
}

// In lowest terms; what does not fit into 64 bits loses its last digits.
Value fraction_of(Value::Kind kind, Int128 numerator, Int128 denominator) {
  Int128 a = numerator < 0 ? -numerator : numerator, b = denominator;
  while (b != 0) a = std::exchange(b, a % b);
  if (a > 1) numerator /= a, denominator /= a;
  constexpr Int128 kMost = Int128{1} << 62;
  while (numerator > kMost || numerator < -kMost || denominator > kMost) {
    numerator /= 2;
    denominator = std::max<Int128>(1, denominator / 2);
  }
  Value value;
  value.kind = kind;
  value.number = static_cast<std::int64_t>(numerator);
  value.divisor = static_cast<std::int64_t>(denominator);
  return value;
}

bool is_collection(const Value& value) { return value.kind == Value::Kind::list || value.kind == Value::Kind::set; }

bool equal_sets(const Value& left, const Value& right) {
  if (left.items.size() != right.items.size()) return false;
  // Values are paired first, so that a `_` never takes a member that a value needs.
  const auto is_wildcard = [](const Value& item) { return item.kind == Value::Kind::anything; };
  std::vector<bool> used(right.items.size(), false);
  std::ptrdiff_t unpaired = 0;
  for (const Value& member : left.items) {
    bool found = is_wildcard(member);
    for (std::size_t i = 0; i < right.items.size() && !found; ++i)
      if (!used[i] && !is_wildcard(right.items[i]) && equal(member, right.items[i])) used[i] = found = true;
    if (!found) ++unpaired;
  }
  return unpaired <= std::count_if(right.items.begin(), right.items.end(), is_wildcard);
}

// Three digits behind the point, rounded, none of them a useless 0.
std::string decimal(const Value& value) {
  if (value.divisor == 1) return std::to_string(value.number);
  const Int128 size = value.number < 0 ? -Int128{value.number} : Int128{value.number};
  const auto thousandths = static_cast<std::int64_t>((size * 2000 / value.divisor + 1) / 2);
  std::string text = std::to_string(thousandths / 1000);
  if (const std::int64_t rest = thousandths % 1000; rest > 0) {
    std::string digits = std::to_string(1000 + rest).substr(1);
    while (digits.back() == '0') digits.pop_back();
    text += "." + digits;
  }
  return value.number < 0 ? "-" + text : text;
}

std::string fraction(std::int64_t value, std::int64_t unit, const char* name) {
  std::string text = std::to_string(value / unit);
  std::int64_t rest = value % unit * 1000 / unit;
  if (rest > 0) {
    std::string digits = std::to_string(1000 + rest).substr(1);
    while (digits.back() == '0') digits.pop_back();
    text += "." + digits;
  }
  return text + " " + name;
}

}  // namespace

Value Value::ratio(std::int64_t numerator, std::int64_t denominator) {
  return denominator < 0 ? fraction_of(Kind::integer, -Int128{numerator}, -Int128{denominator})
                         : fraction_of(Kind::integer, numerator, denominator);
}

Value Value::share(std::int64_t part, std::int64_t whole) {
  return fraction_of(Kind::share, Int128{part} * 100, whole);
}

bool Value::is_not_recovered() const { return kind == Kind::duration && Duration{number} == kNotRecoveredTime; }

Value Value::set(std::vector<Value> items) {
  std::sort(items.begin(), items.end(), before);
  items.erase(std::unique(items.begin(), items.end()), items.end());
  return {.kind = Kind::set, .items = std::move(items)};
}

bool equal(const Value& left, const Value& right) {
  if (left.kind == Value::Kind::anything || right.kind == Value::Kind::anything) return true;
  if (left.is_number() && right.is_number()) return one_unit(left, right) && compare(left, right) == 0;
  if (is_collection(left) && is_collection(right)) {
    if (left.kind == Value::Kind::set || right.kind == Value::Kind::set) return equal_sets(left, right);
    return left.items.size() == right.items.size() &&
           std::equal(left.items.begin(), left.items.end(), right.items.begin(),
                      [](const Value& a, const Value& b) { return equal(a, b); });
  }
  // A record's value may look like a number: `read(c) == [1, 2]`.
  const auto word_of = [](const Value& word, const Value& number) {
    return word.kind == Value::Kind::word && number.kind == Value::Kind::integer && word.text == to_text(number);
  };
  if (word_of(left, right) || word_of(right, left)) return true;
  return left.kind == right.kind && left.number == right.number && left.text == right.text;
}

bool less(const Value& left, const Value& right, bool& comparable) {
  comparable = one_unit(left, right) && !(left.is_not_recovered() && right.is_not_recovered());
  return comparable && compare(left, right) < 0;
}

Value difference(const Value& left, const Value& right) {
  if (!left.is_number() || !right.is_number() || right.is_not_recovered()) return Value::none();
  if (left.is_not_recovered()) return left;
  const bool from_left = left.kind == Value::Kind::duration || right.kind == Value::Kind::integer;
  const Value::Kind kind = from_left ? left.kind : right.kind;
  return fraction_of(kind, Int128{left.number} * right.divisor - Int128{right.number} * left.divisor,
                     Int128{left.divisor} * right.divisor);
}

Value product(std::int64_t numerator, std::int64_t denominator, const Value& value) {
  if (!value.is_number()) return Value::none();
  if (value.is_not_recovered()) return value;
  const Value result = fraction_of(value.kind, Int128{value.number} * numerator, Int128{value.divisor} * denominator);
  return value.kind == Value::Kind::duration ? Value::duration(Duration{result.number / result.divisor}) : result;
}

std::string duration_text(Duration value) {
  const std::int64_t ns = value.count();
  if (value == kNotRecoveredTime) return kNotRecoveredText;
  if (ns < 0) return "-" + duration_text(-value);
  if (ns == 0) return "0 s";
  if (ns < 1'000'000) return fraction(ns, 1'000, "us");
  if (ns < 1'000'000'000) return fraction(ns, 1'000'000, "ms");
  if (ns < 120'000'000'000) return fraction(ns, 1'000'000'000, "s");
  const std::int64_t minutes = ns / 60'000'000'000;
  return std::to_string(minutes) + " min " + fraction(ns % 60'000'000'000, 1'000'000'000, "s");
}

std::string to_text(const Value& value) {
  switch (value.kind) {
    case Value::Kind::none:
      return "none";
    case Value::Kind::anything:
      return "_";
    case Value::Kind::boolean:
      return value.number != 0 ? "true" : "false";
    case Value::Kind::integer:
      return decimal(value);
    case Value::Kind::share:
      return decimal(value) + " %";
    case Value::Kind::duration:
      return duration_text(Duration{value.number});
    case Value::Kind::word:
      return value.text;
    case Value::Kind::list:
    case Value::Kind::set:
      break;
  }
  std::vector<std::string> texts;
  for (const Value& item : value.items) texts.push_back(to_text(item));
  return "[" + joined(texts, ", ") + "]";
}

}  // namespace kafkasim::sim
