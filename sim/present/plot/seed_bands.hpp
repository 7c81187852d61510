// Combines runs that differ only in their random seed: each line becomes their median, with a band for their range.
#pragma once

#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// Whether the runs are those of `run --seeds`.
bool has_several_seeds(const std::vector<RunData>& runs);

/// Says what the lines of these runs show.
std::string seeds_subheading(const std::vector<RunData>& runs, std::size_t variants);

/// Returns the first run of each variant. The lines of the rows then refer to these runs. It shifts the other runs in
/// time, so that their first faults coincide.
std::vector<RunData> combine_seeds(const std::vector<RunData>& runs, std::vector<PlotRow>& rows);

}  // namespace kafkasim::sim
