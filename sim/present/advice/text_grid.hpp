// The tables and the lists of notes that `review` prints on the terminal.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/advice/review/review_table.hpp"
#include "sim/present/terminal/style.hpp"

namespace kafkasim::sim {

struct GridCell {
  std::string text{};
  Colour colour = Colour::plain;
};
using GridRow = std::vector<GridCell>;

/// The columns from `first_number` on are aligned at their right end. A long cell is cut short.
std::string grid_text(std::vector<GridRow> rows, std::size_t first_number, const Style& style);

/// "FAIL", "ok" or "?", in four columns.
GridCell verdict_mark(RowVerdict verdict);

/// The first line begins with `start`, which is `indent` columns wide, and the others are indented as far.
std::string hanging_text(std::string start, std::size_t indent, const std::string& text, std::size_t columns);

/// An empty line, the heading and the notes. It is empty if there are no notes.
std::string notes_text(const char* heading, const std::vector<std::string>& notes, std::size_t columns);

}  // namespace kafkasim::sim
