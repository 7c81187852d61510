// Fits tables of measurements into the width of the terminal.
#pragma once

#include <string>
#include <vector>

#include "sim/present/terminal/metric_rows.hpp"
#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

/// Prints the visible rows. If the columns do not fit, it splits the paired rows and wraps the long labels. It then
/// wraps the headings, and finally continues each table in further blocks.
std::string tables_text(std::vector<SummaryTable> tables, const TextOptions& options);

}  // namespace kafkasim::sim
