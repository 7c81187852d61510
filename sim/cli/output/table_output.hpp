// The destination of `--table`: standard output or a file, in CSV or in Markdown.
#pragma once

#include <iosfwd>
#include <optional>
#include <string>

#include "sim/cli/output/output_file.hpp"
#include "sim/present/terminal/table_lines.hpp"

namespace kafkasim::sim {

class TableOutput {
 public:
  /// `value` is "csv", "md", a file with such an extension, or empty without the option. `excluded_option` is a given
  /// option that also needs standard output, or null. Throws OutputError for a wrong value or a protected file.
  TableOutput(const std::string& value, const char* excluded_option);

  bool is_requested() const { return is_printed_ || file_; }
  /// Whether the table replaces all other text on standard output.
  bool is_printed() const { return is_printed_; }
  /// CSV needs a table with plain cells.
  bool is_csv() const { return is_csv_; }
  void write(const PrintedTable& table, std::ostream& out) const;
  /// `text` is in the requested format.
  void write(const std::string& text, std::ostream& out) const;

 private:
  bool is_printed_, is_csv_ = false;
  std::optional<OutputFile> file_;
};

}  // namespace kafkasim::sim
