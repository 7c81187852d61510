// A scale model never decides a verdict that it can get wrong. Such a run is repeated at full size, and that run
// counts.
#pragma once

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// Whether a doubt about the run can still change the verdict on its row, or on a goal. That is not so if other runs
/// clearly fail them. The run must exist.
bool needs_full_size(const DesignReview& review, RunId id);

}  // namespace kafkasim::sim
