// An extended run has traffic until the clients have recovered, but it cannot check the scenario's expectations. The
// row therefore has these steps:
//   1. Run the timeline. The run is extended only if the scenario has steady traffic and no expectations.
//   2. If a group has skipped records that were written before its start, run the scenario without the timeline. Then
//      repeat step 1, and ignore the records that are skipped without the timeline too.
//   3. If a run as written meets its expectations, but its steady traffic ends before the recovery, run it extended.
#include "sim/advice/review/own_timeline.hpp"

#include "sim/advice/review/fault_plan.hpp"

namespace kafkasim::sim {
namespace {

// Whether the traffic ended before the clients had recovered from the timeline, in a run that meets its expectations.
bool ends_before_recovery(const Design& design, const ReviewedRun& run) {
  if (design.scenario->timeline.empty() || run.fails(design.goal_of_expectations())) return false;
  const FigureValue* recovery = highest_value(run.outcome.figures, Figure::recovery);
  return recovery != nullptr && recovery->amount == kNotRecovered;
}

bool skips_records_at_cold_start(const Design& design, const ReviewedRun& run) {
  return amount_of(run.outcome.figures, Figure::missing_before_start) > 0 && !design.scenario->starts_warm;
}

}  // namespace

ReviewedRun run_own_timeline(PlanRunner& runner, const Baseline& baseline) {
  const Design& design = runner.request().design;
  const auto run_timeline = [&](OwnTimelineMode mode) {
    return runner.run(plan_own_timeline(design, runner.request().requested_fault(), baseline, mode));
  };
  // The traffic is steady if the review needs no change to make it steady.
  const bool has_steady_traffic = design.traffic.changes.empty();
  const bool has_expectations = !design.scenario->expect.empty();
  const OwnTimelineMode first_mode =
      has_steady_traffic && !has_expectations ? OwnTimelineMode::extended : OwnTimelineMode::as_written;
  ReviewedRun run = run_timeline(first_mode);

  if (skips_records_at_cold_start(design, run)) {
    runner.ignore_records_skipped_in(runner.run(plan_own_start(design)));
    run = run_timeline(first_mode);
  }

  const bool can_still_extend = has_steady_traffic && first_mode == OwnTimelineMode::as_written;
  if (can_still_extend && ends_before_recovery(design, run)) return run_timeline(OwnTimelineMode::extended);
  return run;
}

}  // namespace kafkasim::sim
