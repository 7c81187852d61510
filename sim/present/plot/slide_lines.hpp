// The panels of a slide in which the runs and clients share the axes, with one line for each.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {

struct LinePanel {
  Panel panel;         // the i-th legend entry names the i-th curve
  std::string remark;  // says which lines are left out
};

bool is_line_plot(const std::string& name);
/// Returns the panels of a plot that have data on the axis `x`.
std::vector<LinePanel> lines_of(const std::string& name, const std::vector<RunData>& runs, const SlideOptions& options,
                                const Axis& x);

}  // namespace kafkasim::sim
