// Which characters pictures can show. gnuplot draws one that no font has as digits of giant size, over everything.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kafkasim::sim {

class Glyphs {
 public:
  using Range = std::pair<char32_t, char32_t>;  // first and last

  /// Of the fonts on this machine, as fontconfig lists them; without fontconfig what DejaVu Sans has of Europe's
  /// scripts.
  static Glyphs installed();
  /// Of fontconfig's lists: "20-7e a0 2010-2027", a line for each font.
  static Glyphs listed(std::string_view lists);

  /// The same text; what no font has is a small box.
  std::string drawable(std::string_view text) const;

 private:
  bool has(char32_t character) const;

  std::vector<Range> ranges_;  // in order, apart from each other
};

}  // namespace kafkasim::sim
