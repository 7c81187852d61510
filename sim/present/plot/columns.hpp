// Writes the data files for the gnuplot scripts in plots/. Text from the user
// reaches gnuplot only as data.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "sim/common/text/csv.hpp"

namespace kafkasim::sim {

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

 private:
  void separate();

  std::string text_;
  bool row_begun_ = false;
};

}  // namespace kafkasim::sim
