// Defines the content of each plot, from the data of the runs to the layout. A plot without data is omitted.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

/// Returns all plots of these runs, in the order in which the command lists them. Several runs share one scale.
std::vector<Plot> plots_of(const std::vector<RunData>& runs);

// --- Helpers of the individual plots ---

/// Colours of plots/style.gp.
struct Palette {
  static constexpr int blue = 1, vermilion = 2, green = 3, orange = 5, sky = 6, yellow = 8, grey = 9,
                       pale_vermilion = 10;
};
/// Returns the colour of the i-th curve, counted from 0.
int palette_colour(std::size_t i);

/// Returns the heading of a plot: the scenario, and its variant if there is only one run.
std::string heading_of(const std::vector<RunData>& runs);
/// Returns a name that distinguishes `run` from the other runs, or "" if it is the only one.
std::string name_of(const std::vector<RunData>& runs, const RunData& run);
/// Returns a chart with a time axis and a panel for each run. The panels have titles and marks but no curves.
Chart time_chart(const std::vector<RunData>& runs);

/// Each of these functions appends one plot, unless the runs have no data for it.
void add_latency(const std::vector<RunData>& runs, std::vector<Plot>& plots);
void add_lag(const std::vector<RunData>& runs, std::vector<Plot>& plots);
void add_throughput(const std::vector<RunData>& runs, std::vector<Plot>& plots);
/// Defined in availability.cpp.
void add_availability(const std::vector<RunData>& runs, std::vector<Plot>& plots);
/// Defined in distributions.cpp.
void add_percentiles(const std::vector<RunData>& runs, std::vector<Plot>& plots);
void add_latency_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots);
/// Defined in recovery_breakdown.cpp.
void add_recovery_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots);

}  // namespace kafkasim::sim
