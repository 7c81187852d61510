// An axis of a sweep: one path of the scenario, and the values that it takes.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

inline constexpr std::size_t kMaxCells = 10'000;
/// The name of the axis whose values are the scenario's variants.
inline constexpr std::string_view kVariantAxis = "variant";

struct SweepValue {
  std::string text;  // as for --set
  std::optional<double>
      number{};  // in the unit of the axis; only on a numeric axis, where an invalid value may lack it
};

struct SweepAxis {
  std::string name;           // the path, or kVariantAxis
  std::string kind = "name";  // "name", or the name of a UnitKind
  std::string unit{};
  std::vector<SweepValue> values{};

  bool is_numeric() const { return kind != "name"; }
  /// Returns the index of the value with this text.
  std::optional<std::size_t> find(std::string_view text) const;
};

/// Makes an axis from scenario values. It is numeric if all values are quantities of one kind.
SweepAxis make_axis(const std::string& path, const std::vector<std::string>& texts);

/// Makes the axis numeric if the values with these indexes are quantities of one kind. No valid cell has another value.
void infer_kind(SweepAxis& axis, const std::vector<std::size_t>& valid_values);

/// Reads a YAML list of values, or a text with values and ranges that are separated by commas. It reports errors at
/// `place`. They include a path that cannot be varied and a Kafka setting that is not modelled.
SweepAxis read_axis(const std::string& path, const Node& values, const Place& place, Diagnostics& diagnostics);

/// The VALUES of `--vary PATH=VALUES`, for read_axis().
Node option_values(std::string_view text);

}  // namespace kafkasim::sim
