// The default picture of runs that have flows: the figures and the events, the latency, and the records that wait. All
// its panels share one clock, and its text is legible at a width of 830 pixels.
#pragma once

#include <optional>
#include <vector>

#include "sim/present/plot/pictures/first_problem.hpp"
#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// The row of the latency. It has the age of the oldest record if a record waits for about a second or never arrives.
/// Otherwise, and for results without that age, it has the percentiles by send time.
std::vector<PlotRow> main_latency_rows(const std::vector<RunData>& runs, const SlideOptions& options);

/// `rows` has flows, and the panel of `problem` stands above them. The last rows are left out if they do not fit.
/// Returns nothing if the runs need more than four columns, or if a result without the age has missing records.
std::optional<Chart> default_picture(std::vector<PlotRow> rows, const std::vector<RunData>& runs,
                                     const SlideOptions& options, ProblemPanel problem);

}  // namespace kafkasim::sim
