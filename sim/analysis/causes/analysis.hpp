// The entry point of the analysis. Its findings become the parts of the problems.
#pragma once

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Fills `result.findings`, in the order of time. It also sets `affected` in `result.effects` and adds to `compacted`
/// in `result.delivery`, so call it once. The metrics in `result` must be complete.
void analyze(const FactIndex& index, Result& result);

}  // namespace kafkasim::sim
