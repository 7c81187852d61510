// Fits a table of measurements into the width of the terminal.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "sim/present/terminal/summary_text.hpp"
#include "sim/present/terminal/table_lines.hpp"

namespace kafkasim::sim {

std::string section_title(TableSection section);

/// Uses the shape that needs the fewest lines. It can wrap labels and headings, give each section a line of its own,
/// and put long lists below their labels. Only if the columns still do not fit, it continues them in further blocks.
std::string layout_text(const PrintedTable& table, const TextOptions& options);

/// The table of these runs, which has `seeds` results for each variant in turn.
std::string measurements_text(std::span<const Result> runs, std::size_t seeds, const TextOptions& options);

}  // namespace kafkasim::sim
