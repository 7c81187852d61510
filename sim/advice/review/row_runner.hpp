// Runs one row of a review with one seed. A row is one design under one fault. A plan (FaultPlan) has the changes of
// the scenario that inject the fault, and a baseline is the run without a fault.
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
  /// The search for a fix has proposed this design. If it cannot run, the run is marked as not tested, and nothing is
  /// thrown.
  bool is_trial = false;

  const ReviewFault& requested_fault() const { return design.faults[fault]; }
};

/// The design's scenario with the changes of the plan. Throws OutputError if that scenario has an error.
Scenario load_plan(const RowRequest& request, const FaultPlan& plan);

/// Runs the design without a fault, for as long as its rare records and its waiting times need. Throws OutputError if a
/// client does not start.
Baseline run_baseline(const RowRequest& request, const JudgeHost& host);

/// The seeds form cycles of Design::cycle_length seeds, in which each run gets another target. `cycle` has the
/// baselines from the first seed of the cycle to the seed of this run.
ReviewedRun run_with_fault(const RowRequest& request, std::span<const Baseline> cycle, const JudgeHost& host);

/// Whether run_with_fault() runs several plans of this fault and keeps one, so that the plan is known only afterwards.
bool runs_several_plans(const ReviewFault& fault);
/// The plan of any other fault, which needs no further run. `cycle` is as in run_with_fault().
FaultPlan plan_from_baselines(const RowRequest& request, std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
