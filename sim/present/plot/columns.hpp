// Tables between the program and the scripts in plots/: CSV files are read here, and what the scripts need is written
// in columns. Texts of users are data there and nothing else.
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

  /// npos: there is no such column.
  std::size_t column(std::string_view name) const;
  /// A field as a number; NaN when it is none.
  double number(std::size_t row, std::size_t column) const;
  const std::string& text(std::size_t row, std::size_t column) const;
};
Csv parse_csv(std::string_view text);

/// What gnuplot reads as this very text: no quote, backslash, separator or line break of it is ever seen as one.
/// Control characters and broken UTF-8 are shown as on a terminal: "\\x1b".
std::string gnuplot_field(std::string_view value);

/// Rows of a file for gnuplot, columns separated by tabs. Two empty lines part its data sets.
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
