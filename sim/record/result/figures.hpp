// The row that describes a figure of a run, and the values of a table of such rows.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>

namespace kafkasim::sim {

enum class FigureUnit : std::uint8_t {
  count,
  problem,   // a count that should be 0
  duration,  // in nanoseconds
  flag,
};

enum class InJson : std::uint8_t {
  always,  // an unknown value is 0
  or_null,
  if_simulated,  // it is null for a real application
  if_share_group,
  never,
};

/// The metric that gives the value of a figure.
struct FigureMetric {
  std::string_view name{};  // empty if no metric measures it, so that the code sets the value
  std::string_view word{};  // its argument after the subject
};

struct FigureRow {
  std::string_view key;  // in result.json and in the code
  FigureMetric metric;
  FigureUnit unit = FigureUnit::count;
  InJson json = InJson::always;
};

/// The row of `Table` with a key. A key that the table lacks does not compile.
template <const auto& Table>
struct FigureKey {
  consteval FigureKey(const char* key) {  // NOLINT(google-explicit-constructor): callers write figures["lost"]
    while (Table[row].key != key) ++row;
  }
  std::size_t row = 0;
};

/// The figures of one client, group or other subject.
template <const auto& Table>
struct Figures {
  using Key = FigureKey<Table>;
  static constexpr const auto& kRows = Table;

  std::array<std::optional<std::int64_t>, std::size(Table)> values{};  // by row

  /// An unknown figure is 0.
  std::int64_t operator[](Key key) const { return values[key.row].value_or(0); }
  std::optional<std::int64_t> known(Key key) const { return values[key.row]; }
  void set(Key key, std::int64_t value) { values[key.row] = value; }
};

}  // namespace kafkasim::sim
