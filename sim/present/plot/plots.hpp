// Defines the content of each plot, from the data of the runs to the layout. A plot without data is omitted.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

/// Returns all plots of these runs, the overview first. A plot of more than six runs continues in NAME-2, NAME-3 and so
/// on.
std::vector<Plot> plots_of(const std::vector<RunData>& runs);


// --- Helpers of the individual plots ---

/// Returns the heading of a plot: the scenario, and its variant if there is only one run.
std::string heading_of(const std::vector<RunData>& runs);
/// Returns a name that distinguishes `run` from the other runs, or "" if it is the only one.
std::string name_of(const std::vector<RunData>& runs, const RunData& run);
/// Returns a chart with a time axis and no panels.
Chart time_chart(const std::vector<RunData>& runs, const std::string& title);
/// Adds the panel of each run to a time chart, below the run's name and events.
void stack_runs(std::span<const RunData> runs, std::vector<Panel> panels, Chart& chart);
/// Returns a legend entry for each part that has a visible box in the panel. Part i has the colour i + 1.
std::vector<LegendEntry> legend_of_parts(const Panel& panel, std::span<const char* const> parts);

// Each of these functions appends one plot, unless the runs have no data for it.
/// Defined in availability.cpp.
void add_availability(const std::vector<RunData>& runs, std::vector<Plot>& plots);
/// Defined in distributions.cpp.
void add_percentiles(const std::vector<RunData>& runs, std::vector<Plot>& plots);
void add_latency_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots);
/// Defined in recovery_breakdown.cpp.
void add_recovery_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots);

}  // namespace kafkasim::sim
