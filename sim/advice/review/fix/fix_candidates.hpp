// The changes that `review --fix` tries for a failed goal. They are those that `why` tries for the problems of the run.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/review/review_runs.hpp"

namespace kafkasim::sim {

/// The search tries the lists in this order. No candidate alters a fault or the load.
struct FixCandidates {
  std::vector<Proposal> for_cause{};  // the proposals for the most likely cause of the failure
  std::vector<Proposal> others{};     // those for the run's other problems, the usual fixes, and resets to defaults
  std::vector<Proposal> weaker{};     // the proposals that weaken a guarantee; the other two lists have none of them
};

/// Repeats the failed run with the full analysis, and collects the proposals for its problems.
FixCandidates fix_candidates(const WantedRun& failed, std::size_t goal, const JudgeHost& host);

}  // namespace kafkasim::sim
