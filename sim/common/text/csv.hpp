// Reads CSV files, and escapes user-supplied text for them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// The recovery time of a client that has not recovered. Unlike words, it keeps its column numeric for most readers.
inline constexpr const char* kCsvInfinity = "Inf";

/// Returns `text` as one field, quoted if necessary. Control characters are escaped. Text that a spreadsheet would read
/// as a formula gets a leading apostrophe.
std::string csv_field(std::string_view text);

/// Removes the apostrophe that csv_field() added. `field` must already be unquoted.
std::string csv_text(std::string field);

/// A CSV file (RFC 4180: fields in quotes may hold commas, quotes and line breaks). The first row names the columns.
struct Csv {
  std::vector<std::string> names;
  std::vector<std::vector<std::string>> rows;

  /// Returns the index of a column, or npos if there is no such column.
  std::size_t column(std::string_view name) const;
  /// Returns a field as a number, or NaN if it is not a finite decimal number. The row must exist.
  double number(std::size_t row, std::size_t column) const;
  /// Returns a field, or "" if the row has no such column. The row must exist; row 0 is the first one after the names.
  const std::string& text(std::size_t row, std::size_t column) const;
};
Csv parse_csv(std::string_view text);

}  // namespace kafkasim::sim
