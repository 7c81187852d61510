// The axes of the pictures of a sweep, with their labels and units.
#pragma once

#include <string>

#include "sim/experiments/sweepplot/estimates.hpp"
#include "sim/present/plot/axis.hpp"

namespace kafkasim::sim {

/// Positions on the axis are in the unit of the sweep's files. The labels may have a larger unit.
struct Scale {
  Axis axis;
  std::string label;  // the quantity and the unit of the tick labels
};

/// The scale of a numeric axis of the sweep. It is logarithmic if the values grow by factors.
Scale setting_scale(const SweepDefinition& sweep, std::size_t axis);

/// A scale that covers all means and intervals. A linear one includes 0. A scale of latencies is logarithmic if they
/// are far apart, or if `logarithmic` is set and one of them is above 0.
Scale quantity_scale(const SweepQuantity& quantity, bool logarithmic = false);

/// A number with three significant digits and its unit, for a cell of a heat map.
std::string estimate_text(double number, const std::string& unit);

}  // namespace kafkasim::sim
