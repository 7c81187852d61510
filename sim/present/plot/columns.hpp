// Reads the CSV files of a result, and writes the data files for the gnuplot scripts in plots/. Text from the user
// reaches gnuplot only as data.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// A CSV file (RFC 4180: fields in quotes may hold commas, quotes and line breaks). The first row names the columns.
struct Csv {
  std::vector<std::string> names;
  std::vector<std::vector<std::string>> rows;

  /// Returns the index of a column, or npos if there is no such column.
  std::size_t column(std::string_view name) const;
  /// Returns a field as a number, or NaN if it is not a number.
  double number(std::size_t row, std::size_t column) const;
  const std::string& text(std::size_t row, std::size_t column) const;
};
Csv parse_csv(std::string_view text);

/// Quotes and escapes a text, so that gnuplot gives no special meaning to its quotes, backslashes, separators and line
/// breaks. Control characters and invalid UTF-8 are shown as on the terminal: "\\x1b".
std::string gnuplot_field(std::string_view value);

/// Builds a data file for gnuplot. Tabs separate the columns, and two empty lines separate the data sets.
class Columns {
 public:
  Columns& number(double value);
  Columns& text(std::string_view value);
  void end_row();
  void end_set() { text_ += "\n\n"; }
  const std::string& str() const { return text_; }
  bool empty() const { return text_.empty(); }

 private:
  void separate();

  std::string text_;
  bool row_begun_ = false;
};

}  // namespace kafkasim::sim
