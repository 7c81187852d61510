// Runs one row of a review with one seed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

struct RowRequest {
  const ReviewSource& source;
  const Design& design;
  std::size_t fault = 0;  // in Design::faults
  std::uint64_t seed = 1;
  /// The user has not written this design. If it cannot run, the run is not tested, and nothing is thrown.
  bool is_trial = false;
};

/// Throws OutputError if the plan's scenario has an error.
Scenario load_plan(const RowRequest& request, const FaultPlan& plan);

/// Throws OutputError if a client does not start.
Baseline run_baseline(const RowRequest& request, const JudgeHost& host);

/// `cycle` has the baselines from the first seed of the cycle to the seed of this run.
ReviewedRun run_with_fault(const RowRequest& request, std::span<const Baseline> cycle, const JudgeHost& host);

/// Whether the results of trials decide the plan of such a run.
bool needs_trials(const ReviewFault& fault);
/// The plan of a run of any other fault.
FaultPlan plan_without_trials(const RowRequest& request, std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
