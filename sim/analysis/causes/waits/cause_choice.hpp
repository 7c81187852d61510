// Chooses the causes of a wait from their shares.
#pragma once

#include <vector>

#include "sim/analysis/causes/waits/cause_shares.hpp"

namespace kafkasim::sim {

/// The explanation has at most two causes, and the faults behind them. If no causes cover half of the wait, it still
/// has the id of one that covers a quarter.
Explanation explain_slices(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, const WaitExtent& extent);

}  // namespace kafkasim::sim
