// The main picture of a sweep: a panel for each of the figures that vary, with the mean and the range of the seeds.
#pragma once

#include <vector>

#include "sim/experiments/sweepplot/estimates.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// `quantities` is not empty, and the chart has at most four of them. `axis` is the horizontal one, and each
/// combination of the other axes is a line. plots/run.gp draws the chart.
Slide overview_chart(const SweepDefinition& sweep, const std::vector<const SweepQuantity*>& quantities,
                     std::size_t axis);

}  // namespace kafkasim::sim
