// The parts of a result that only a share group has.
#pragma once

#include "sim/record/result/result.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct GroupSpec;

/// Returns the group's state, and replaces the counts of `delivery` that a share group measures by its records.
ShareGroupFigures share_figures(const View& view, const GroupSpec& group, DeliveryFigures& delivery);

}  // namespace kafkasim::sim
