// The changes that `review --fix` tries for a failed goal. They are those that `why` tries for the problems of the run.
#pragma once

#include <array>
#include <cstddef>
#include <vector>

#include "sim/advice/fixes/config_change.hpp"
#include "sim/advice/review/review.hpp"

namespace kafkasim::sim {

/// Three lists, in the order in which they are worth their runs: the changes for the cause of the failure, those for
/// the run's other problems with the usual ones, and those that weaken a guarantee. None changes a fault or the load.
using FixCandidates = std::array<std::vector<ConfigChange>, 3>;

/// Repeats the run with its analysis.
FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host);

}  // namespace kafkasim::sim
