// The bottleneck of a saturated run, and the thought experiments of its scenario.
#pragma once

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Fills Result::bottleneck and Result::thought_experiments.
void add_bottleneck(const View& view, Result& result);

}  // namespace kafkasim::sim
