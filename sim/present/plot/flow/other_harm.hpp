// A picture of one quantity can make a harmed run look healthy, so its last line names the harm that it leaves out.
#pragma once

#include <vector>

#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {

/// Adds a footnote with the counts of harmed records that are in no Panel::stated of the chart.
void name_other_harm(const std::vector<RunData>& runs, const SlideOptions& options, Chart& chart);

}  // namespace kafkasim::sim
