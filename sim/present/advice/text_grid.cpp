#include "sim/present/advice/text_grid.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {

std::string grid_text(std::vector<GridRow> rows, std::size_t first_number, const Style& style) {
  constexpr std::size_t kMaxCellWidth = 48;
  std::vector<std::size_t> widths;
  for (GridRow& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) {
      row[i].text = cut_short(printable_line(row[i].text), kMaxCellWidth);
      widths[i] = std::max(widths[i], width(row[i].text));
    }
  }
  std::string text;
  for (const GridRow& row : rows) {
    std::vector<std::string> cells;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string blanks(widths[i] - width(row[i].text), ' '), cell = style(row[i].colour, row[i].text);
      cells.push_back(i >= first_number ? blanks + cell : cell + blanks);
    }
    std::string line = joined(cells, "  ");
    text += line.erase(line.find_last_not_of(' ') + 1) + "\n";
  }
  return text;
}

GridCell verdict_mark(RowVerdict verdict) {
  if (verdict == RowVerdict::failed) return {"FAIL", Colour::red};
  return verdict == RowVerdict::passed ? GridCell{"ok  ", Colour::green} : GridCell{"?   ", Colour::yellow};
}

std::string hanging_text(std::string start, std::size_t indent, const std::string& text, std::size_t columns) {
  constexpr std::size_t kLeastColumns = 30;
  std::string lines;
  for (const std::string& line : wrap(printable_line(text), std::max(columns, indent + kLeastColumns) - indent))
    lines += std::exchange(start, std::string(indent, ' ')) + line + "\n";
  return lines;
}

std::string notes_text(const char* heading, const std::vector<std::string>& notes, std::size_t columns) {
  std::string text = notes.empty() ? "" : "\n" + std::string{heading} + "\n";
  for (const std::string& note : notes) {
    const char* indent = "  ";
    for (const std::string& line : wrap(printable_line(note), columns - 4))
      text += std::exchange(indent, "    ") + line + "\n";
  }
  return text;
}

}  // namespace kafkasim::sim
