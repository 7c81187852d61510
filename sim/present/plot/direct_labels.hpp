// Writes the name of each curve into its panel, in a free place near the curve.
#pragma once

#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// Replaces the panel's legend, whose i-th entry names the i-th curve. Each label starts with a sample of its line, so
/// it stays clear where curves overlap. The panel has its own vertical axis, and is `width` ems by `height` lines.
void label_curves(Panel& panel, const Axis& x, double width, double height);

}  // namespace kafkasim::sim
