// Runs one row of a review with one seed. A row is one design under one fault. A plan (FaultPlan) has the changes of
// the scenario that inject the fault. A baseline is the run without a fault, and shows which targets have records.
//
// The seeds form cycles of Design::cycle_length seeds, and the runs of a cycle take different targets where they can.
// To know which targets are taken, a run repeats the choices of the earlier seeds of its cycle, so it needs their
// baselines too. The parameter `cycle` has these baselines in order, and ends with the run's own baseline. With cycles
// of 3 seeds, the run with seed 5 gets the baselines of the seeds 4 and 5.
#pragma once

#include <span>

#include "sim/advice/review/baseline.hpp"
#include "sim/advice/review/plan_runner.hpp"

namespace kafkasim::sim {

/// Runs the design without a fault. The run is repeated with longer traffic if it has too few failing or slow records,
/// or if it may have missed the longest waiting time of a record. Throws OutputError if a client does not start.
Baseline run_baseline(const RowRequest& request, const JudgeHost& host);

/// Chooses the targets of the requested fault, simulates the fault, and judges the run by the goals of the design.
ReviewedRun run_with_fault(const RowRequest& request, std::span<const Baseline> cycle, const JudgeHost& host);

/// Whether run_with_fault() may simulate several plans of this fault and keep one, so that the plan is known only
/// afterwards. For example, `member-crash` is tried at several steps of the member's work, and the worst run is kept.
bool runs_several_plans(const ReviewFault& fault);

/// Returns the plan of the requested fault without simulating it.
/// Precondition: `!runs_several_plans(request.requested_fault())`.
FaultPlan plan_from_baselines(const RowRequest& request, std::span<const Baseline> cycle);

}  // namespace kafkasim::sim
