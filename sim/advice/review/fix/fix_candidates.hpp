// The changes that `review --fix` tries for a failed goal. They are those that `why` tries for the problems of the run.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/review/review_runs.hpp"

namespace kafkasim::sim {

/// The lists are in the order in which they are worth their runs. No change alters a fault or the load.
struct FixCandidates {
  std::vector<Proposal> for_cause{};  // of the failure
  std::vector<Proposal> others{};     // for the run's other problems, the usual fixes and the defaults
  std::vector<Proposal> weaker{};     // all that weaken a guarantee
};

/// Repeats the run with its analysis.
FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host);

}  // namespace kafkasim::sim
