// Arranges plots in a grid: a row for each plot, and a column for each run unless the runs can share their panels.
#pragma once

#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// The most runs that one grid shows.
inline constexpr std::size_t kMaxGridRuns = 8;

/// Keeps the worst clients. Returns the number of all clients.
std::size_t limit_clients(PlotRow& row, std::size_t limit);
/// Two or three clients of a single run each get a column, if all rows draw their flows. Returns a run for each column.
std::vector<RunData> split_by_client(std::vector<PlotRow>& rows, const RunData& run);

/// Whether the runs can share their panels: each has a single line there, and the lines rarely cross.
bool can_overlay(const std::vector<PlotRow>& rows, std::size_t runs);

/// There must be at least one row.
Chart grid_chart(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options);

}  // namespace kafkasim::sim
