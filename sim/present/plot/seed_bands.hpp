// Combines runs that differ only in their random seed: each line becomes their median, with a band for their range.
#pragma once

#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// Whether the runs are those of `run --seeds`.
bool has_several_seeds(const std::vector<RunData>& runs);

/// Returns the first run of each variant. The lines of the rows then refer to these runs.
std::vector<RunData> combine_seeds(const std::vector<RunData>& runs, std::vector<PlotRow>& rows);

}  // namespace kafkasim::sim
