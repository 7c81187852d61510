// Runs the row of a review that has the scenario's own timeline instead of an injected fault.
#pragma once

#include "sim/advice/review/plan_runner.hpp"

namespace kafkasim::sim {

/// `baseline` is the run without a fault that has the same seed. The function may simulate the timeline several times,
/// and returns the last run. It may call PlanRunner::ignore_records_skipped_in(), which affects later runs of `runner`.
ReviewedRun run_own_timeline(PlanRunner& runner, const Baseline& baseline);

}  // namespace kafkasim::sim
