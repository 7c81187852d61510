// A run with a standard fault, or with a fault of the user, has these steps:
//   1. Choose the targets from the baselines, and run the plan.
//   2. If the fault asks for it, also crash each target at the harmful steps of its work, and keep the worst run.
//   3. If the run passes, check whether it depends on an application that catches the exceptions of commitSync().
// The row with the scenario's own timeline has no targets. run_own_timeline() runs it instead.
#include "sim/advice/review/row_runner.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/commit_exceptions.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/own_timeline.hpp"
#include "sim/advice/review/step_crashes.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

Baseline run_baseline_until(const PlanRunner& runner, Instant end) {
  const Design& design = runner.request().design;
  WorkObserver observer{design.begin, end};
  ReviewedRun run = runner.run(plan_baseline(design, end), &observer);
  return {.work = observer.take(), .run = std::move(run), .end = end};
}

// Repeats the baseline with longer traffic if the waiting time of its records may not have reached its peak. An alert
// may also fire only in a longer run, and a fault must not get the credit for it.
Baseline extend_baseline_for_longest_wait(const PlanRunner& runner, Baseline baseline) {
  // With this time added, a baseline is longer than the run of any standard fault that the clients recover from.
  constexpr Duration kAddedTraffic = 3min;
  const Design& design = runner.request().design;
  const Instant late_end = design.end + kAddedTraffic;
  if (baseline.end >= late_end || !(may_miss_longest_wait(baseline) || design.has_alerts())) return baseline;

  // The longer run gives the figures and the overloaded clients. The times of the work come from the shorter run, so
  // that the faults begin early.
  Baseline longer = run_baseline_until(runner, late_end);
  ObservedRun work = std::move(baseline.work);
  work.overloaded = std::move(longer.work.overloaded);
  return {.work = std::move(work), .run = std::move(longer.run), .end = late_end};
}

// The run has passed, but perhaps only because the application catches the exceptions of commitSync(). The function
// repeats the run with members that crash on those exceptions, and notes the assumption if a goal fails then.
void check_uncaught_commit_exceptions(const PlanRunner& runner, const CommitExceptions& exceptions, ReviewedRun& run) {
  FaultPlan plan = run.plan;
  std::vector<std::string> keys;
  for (const KeyPath& key : exceptions.keys()) {
    plan.changes.emplace_back(key, "crash");
    keys.push_back(key.text());
  }
  if (keys.empty()) return;
  const std::vector<ReviewGoal>& goals = runner.request().design.goals;
  const std::size_t failed_goal = runner.run(std::move(plan)).first_failed_goal();
  if (failed_goal < goals.size())
    run.note_assumption("The row passes only if the application catches the exceptions of commitSync(). With " +
                        joined(keys) + " set to crash, it fails the goal \"" + goals[failed_goal].label + "\".");
}

}  // namespace

Baseline run_baseline(const RowRequest& request, const JudgeHost& host) {
  const Design& design = request.design;
  const PlanRunner runner{request, host};
  Baseline baseline = run_baseline_until(runner, design.end);
  while (const std::optional<Instant> end = end_for_rare_records(design, baseline))
    baseline = run_baseline_until(runner, *end);

  return extend_baseline_for_longest_wait(runner, std::move(baseline));
}

ReviewedRun run_with_fault(const RowRequest& request, std::span<const Baseline> cycle, const JudgeHost& host) {
  const Design& design = request.design;
  const ReviewFault& fault = request.requested_fault();
  const Baseline& baseline = cycle.back();
  PlanRunner runner{request, host};
  runner.ignore_usual_harms(baseline);
  if (fault.kind == ReviewFault::Kind::own_timeline) return run_own_timeline(runner, baseline);

  const FaultTargets chosen = choose_fault_targets(design, fault, cycle);
  CommitExceptions exceptions{design};
  ReviewedRun run = runner.run(plan_fault(design, fault, baseline, chosen), exceptions.observer());
  if (fault.crashes_at_each_work_step && run.was_run) crash_at_harmful_steps(runner, baseline, chosen, run);
  if (!run.fails_any_goal() && !request.is_trial) check_uncaught_commit_exceptions(runner, exceptions, run);
  return run;
}

bool runs_several_plans(const ReviewFault& fault) {
  return fault.crashes_at_each_work_step || fault.kind == ReviewFault::Kind::own_timeline;
}

FaultPlan plan_from_baselines(const RowRequest& request, std::span<const Baseline> cycle) {
  const ReviewFault& fault = request.requested_fault();
  INVARIANT(!runs_several_plans(fault), "the plan of this fault follows from the baselines");
  if (fault.kind == ReviewFault::Kind::none) return cycle.back().run.plan;
  return plan_fault(request.design, fault, cycle.back(), choose_fault_targets(request.design, fault, cycle));
}

}  // namespace kafkasim::sim
