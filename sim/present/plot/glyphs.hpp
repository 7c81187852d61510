// The set of characters that a PNG plot can show. gnuplot draws a character that no font has as huge digits that cover
// the plot.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kafkasim::sim {

class Glyphs {
 public:
  using Range = std::pair<char32_t, char32_t>;  // first and last

  /// Returns the characters of the installed fonts, as fontconfig lists them. Without fontconfig, returns the European
  /// characters of DejaVu Sans.
  static Glyphs installed();
  /// Parses the output of fontconfig, which has a line such as "20-7e a0 2010-2027" for each font.
  static Glyphs listed(std::string_view lists);

  /// Returns the text with a small box in place of each character that no font has.
  std::string drawable(std::string_view text) const;
  bool covers(std::string_view text) const { return drawable(text) == text; }

 private:
  bool has(char32_t character) const;

  std::vector<Range> ranges_;  // sorted and disjoint
};

}  // namespace kafkasim::sim
