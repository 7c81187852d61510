#include "sim/experiments/sweep/unit_number.hpp"

#include <algorithm>
#include <cstdio>
#include <vector>

#include "sim/common/text/csv.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/statistics.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kMillion = 1'000'000;
constexpr UnitKind kPlainKind{"number", "", kMillion, kMillion};
constexpr UnitKind kDurationKind{"duration", "ms", kMillion, 1000};
constexpr UnitKind kSizeKind{"size", "bytes", 1, 1};
constexpr UnitKind kRateKind{"rate", "records/s", 3'600'000, 3'600'000};
constexpr UnitKind kShareKind{"share", "%", kMillion, 1000};
constexpr UnitKind kBandwidthKind{"bandwidth", "bytes/s", 8, 8};

struct WrittenUnit {
  std::string suffix;
  const UnitKind* kind;
  std::int64_t factor;
};

const std::vector<WrittenUnit>& written_units() {
  static const std::vector<WrittenUnit> kUnits = [] {
    std::vector<WrittenUnit> units{{"", &kPlainKind, kMillion},
                                   {"%", &kShareKind, kMillion},
                                   {"/s", &kRateKind, 3'600'000},
                                   {"/min", &kRateKind, 60'000},
                                   {"/h", &kRateKind, 1000},
                                   {"bit/s", &kBandwidthKind, 1},
                                   {"kbit/s", &kBandwidthKind, 1000},
                                   {"Mbit/s", &kBandwidthKind, kMillion},
                                   {"Gbit/s", &kBandwidthKind, 1000 * kMillion}};
    for (const Unit& unit : duration_units()) units.push_back({std::string{unit.name}, &kDurationKind, unit.factor});
    for (const Unit& unit : size_units()) {
      units.push_back({std::string{unit.name}, &kSizeKind, unit.factor});
      units.push_back({std::string{unit.name} + "/s", &kBandwidthKind, 8 * unit.factor});
    }
    return units;
  }();
  return kUnits;
}

// Returns nullopt if six decimals are not enough.
std::optional<std::string> exact_text(std::int64_t amount, const WrittenUnit& unit) {
  std::string text = std::to_string(amount / unit.factor);
  std::int64_t remainder = amount % unit.factor;
  if (remainder != 0) text += '.';
  for (int decimals = 0; remainder != 0 && decimals < 6; ++decimals) {
    text += static_cast<char>('0' + remainder * 10 / unit.factor);
    remainder = remainder * 10 % unit.factor;
  }
  return remainder == 0 ? std::optional{text + unit.suffix} : std::nullopt;
}

}  // namespace

std::optional<UnitNumber> read_unit_number(std::string_view text) {
  text = trimmed(text);
  const std::size_t end = std::min(text.size(), text.find_first_not_of("0123456789."));
  const auto number = read_decimal(text.substr(0, end));
  if (end == 0 || !number) return std::nullopt;
  const Ratio ratio = to_ratio(*number);
  for (const WrittenUnit& unit : written_units()) {
    if (unit.suffix != trimmed(text.substr(end))) continue;
    std::int64_t amount = 0;
    if (unit.factor % ratio.denominator != 0 ||
        __builtin_mul_overflow(ratio.numerator, unit.factor / ratio.denominator, &amount))
      return std::nullopt;
    return UnitNumber{unit.kind, amount, unit.suffix};
  }
  return std::nullopt;
}

bool unify_kinds(UnitNumber& first, UnitNumber& second) {
  if (first.kind == &kPlainKind && first.amount == 0) first = {second.kind, 0, second.suffix};
  if (second.kind == &kPlainKind && second.amount == 0) second = {first.kind, 0, first.suffix};
  return first.kind == second.kind;
}

std::int64_t resolution_between(const UnitNumber& low, const UnitNumber& high) {
  const std::int64_t coarse = low.kind->resolution;
  return low.amount % coarse == 0 && high.amount % coarse == 0 ? coarse : std::max<std::int64_t>(1, coarse / 1000);
}

std::string amount_text(std::int64_t amount, const UnitNumber& model) {
  std::optional<std::string> shortest;
  for (const WrittenUnit& unit : written_units()) {
    const std::optional<std::string> text = unit.kind == model.kind ? exact_text(amount, unit) : std::nullopt;
    if (text && unit.suffix == model.suffix) return *text;
    if (text && (!shortest || text->size() < shortest->size())) shortest = text;
  }
  return shortest.value();  // every kind has a unit whose factor divides a million
}

std::string decimal_text(double number) {
  char digits[400];
  std::snprintf(digits, sizeof digits, "%.6f", number);
  std::string text = digits;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text == "-0" ? "0" : text;
}

std::string measure_text(double value) { return value == kNotRecoveredMillis ? kCsvInfinity : decimal_text(value); }

}  // namespace kafkasim::sim
