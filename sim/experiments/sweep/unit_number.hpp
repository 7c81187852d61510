// Numbers with units, as the values of an axis have them. The arithmetic is exact, so a range never drifts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace kafkasim::sim {

struct UnitKind {
  std::string_view name;    // as in sweep.json
  std::string_view unit;    // of the numbers in the files
  std::int64_t per_unit;    // the amount of one such unit
  std::int64_t resolution;  // computed values are multiples of this amount
};

struct UnitNumber {
  const UnitKind* kind = nullptr;
  std::int64_t amount = 0;  // in the smallest fraction of its kind, such as nanoseconds
  std::string_view suffix;  // the unit as it was written

  double number() const { return static_cast<double>(amount) / static_cast<double>(kind->per_unit); }
};

/// Reads "20", "1.5s", "16KiB", "1000/s", "5%" or "1Gbit/s". Any other text gives nullopt.
std::optional<UnitNumber> read_unit_number(std::string_view text);

/// Gives a 0 without a unit the kind of the other quantity. Returns whether both have the same kind afterwards.
bool unify_kinds(UnitNumber& first, UnitNumber& second);

/// The step to which values between the two ends are rounded. It is 1 between whole numbers without a unit.
std::int64_t resolution_between(const UnitNumber& low, const UnitNumber& high);

/// Writes an amount as a scenario value, in the unit of `model` if that is exact.
std::string amount_text(std::int64_t amount, const UnitNumber& model);

/// A number as the files of a sweep have it: at most six decimals, no exponent and no trailing zeros.
std::string decimal_text(double number);
/// A measured value as a CSV field.
std::string measure_text(double value);

}  // namespace kafkasim::sim
