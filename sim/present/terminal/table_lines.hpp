// Joins the measurements of all runs and clients into the lines of one table.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {

/// More clients than this share one line, with their total or their highest value.
inline constexpr std::size_t kMaxSeparateClients = 6;

struct TableLine {
  TableSection section = TableSection::scenario;
  RowKind kind = RowKind::count;
  std::string label;               // with the names of its clients, if others have other values
  std::vector<std::string> cells;  // by column
  std::vector<std::string> notes{};
  std::string client{}, metric{}, unit{};  // only for CSV
};

struct PrintedTable {
  std::string title;
  std::vector<std::string> columns;  // their headings
  std::vector<TableLine> lines{};
  std::vector<std::string> notes{};
};

/// `runs` has `seeds` results for each variant in turn. `details` adds all other figures, and folds no clients.
PrintedTable measurement_table(std::span<const Result> runs, std::size_t seeds, bool details);
/// The same table for CSV. Each client has its own line and is not in the label. Each cell has a plain number, a word
/// or nothing, and times are in milliseconds.
PrintedTable measurement_data(std::span<const Result> runs, std::size_t seeds, bool details);

}  // namespace kafkasim::sim
