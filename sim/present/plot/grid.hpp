// Arranges plots in a grid: a row for each plot, and a column for each run unless the runs can share their panels.
#pragma once

#include <vector>

#include "sim/present/plot/pictures/first_problem.hpp"
#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// The most runs that one grid shows.
inline constexpr std::size_t kMaxGridRuns = 8;

/// Whether the runs can share their panels: each has a single line there, and the lines rarely cross.
bool can_overlay(const std::vector<PlotRow>& rows, std::size_t runs);

/// There must be at least one row. The panel of `problem` stands above them.
Chart grid_chart(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options,
                 ProblemPanel problem = ProblemPanel::none);

}  // namespace kafkasim::sim
