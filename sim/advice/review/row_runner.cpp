// A run with a standard fault, or with a fault of the user, has these steps:
//   1. Choose the targets from the baselines, and run the plan.
//   2. If the fault asks for it, also crash each target at the harmful steps of its work, and keep the worst run.
//   3. If the run passes, check whether it depends on an application that catches the exceptions of commitSync().
// The row with the scenario's own timeline has no targets. run_own_timeline() runs it instead.
#include "sim/advice/review/row_runner.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/commit_exceptions.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/plan_runner.hpp"
#include "sim/advice/review/step_crashes.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// Describes the first error, at its own line or else at the line of the fault.
std::string plan_error_text(const RowRequest& request, const std::vector<Diagnostic>& diagnostics) {
  const auto error = std::ranges::find(diagnostics, Diagnostic::Severity::error, &Diagnostic::severity);
  INVARIANT(error != diagnostics.end(), "a variant that is not loaded has an error");
  const ReviewFault& fault = request.requested_fault();
  const int line = error->place.line > 0 ? error->place.line : fault.place.line;
  const std::string line_suffix = line > 0 ? ":" + std::to_string(line) : "";
  return request.source.file + line_suffix + ": in the row " + in_quotes(fault.label) + ": " + error->message;
}

Baseline run_baseline_until(const PlanRunner& runner, Instant end) {
  const Design& design = runner.request().design;
  WorkObserver observer{design.begin, end};
  ReviewedRun run = runner.run(plan_baseline(design, end), &observer);
  return {.work = observer.take(), .run = std::move(run), .end = end};
}

// Whether the traffic ended before the clients had recovered from the timeline, in a run that meets its expectations.
bool ends_before_recovery(const Design& design, const ReviewedRun& run) {
  if (design.scenario->timeline.empty() || run.fails(design.goal_of_expectations())) return false;
  const FigureValue* recovery = highest_value(run.outcome.figures, Figure::recovery);
  return recovery != nullptr && recovery->amount == kNotRecovered;
}

// Runs the scenario's own timeline. An extended run has traffic until the clients have recovered, but it cannot check
// the scenario's expectations. A scenario with expectations therefore runs as written first.
ReviewedRun run_own_timeline(PlanRunner& runner, const Baseline& baseline) {
  const Design& design = runner.request().design;
  const auto run_timeline = [&](bool extends) {
    return runner.run(plan_own_timeline(design, runner.request().requested_fault(), baseline, extends));
  };
  const bool can_extend = design.traffic.changes.empty();  // the scenario's own traffic is already steady
  const bool extends_at_once = can_extend && design.scenario->expect.empty();
  ReviewedRun run = run_timeline(extends_at_once);

  // The records that a new group skips in a cold start are no harm of the timeline.
  if (amount_of(run.outcome.figures, Figure::missing_before_start) > 0 && !design.scenario->starts_warm) {
    runner.ignore_records_skipped_in(runner.run(plan_own_start(design)));
    run = run_timeline(extends_at_once);
  }

  if (can_extend && !extends_at_once && ends_before_recovery(design, run)) return run_timeline(/*extends=*/true);
  return run;
}

// The run has passed, but perhaps only because the application catches the exceptions of commitSync(). This repeats the
// run with members that crash on those exceptions, and notes the assumption if a goal fails then.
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

Scenario load_plan(const RowRequest& request, const FaultPlan& plan) {
  const ReviewSource& source = request.source;
  const std::string& variant = request.design.scenario->variant;
  LoadOptions options{.overrides = source.overrides, .variants = {variant}};
  options.overrides.fault = InjectedFault{.name = request.requested_fault().name, .changes = {{variant, plan.changes}}};
  Loaded loaded = load_scenario(source.file, source.text, options);
  for (Scenario& scenario : loaded.scenarios) {
    if (scenario.variant != variant) continue;
    check_conditions(scenario, loaded.diagnostics);
    if (!has_errors(loaded.diagnostics)) return std::move(scenario);
  }
  throw OutputError{plan_error_text(request, loaded.diagnostics)};
}

Baseline run_baseline(const RowRequest& request, const JudgeHost& host) {
  const Design& design = request.design;
  const PlanRunner runner{request, host};
  Baseline baseline = run_baseline_until(runner, design.end);
  while (const std::optional<Instant> end = end_for_rare_records(design, baseline))
    baseline = run_baseline_until(runner, *end);

  // With this time added, a baseline is longer than the run of any standard fault that the clients recover from.
  constexpr Duration kAddedTraffic = 3min;
  const Instant late_end = design.end + kAddedTraffic;
  if (baseline.end >= late_end || !may_miss_longest_wait(baseline)) return baseline;

  // The longer run gives the figures and the overloaded clients. The times of the work come from the shorter run, so
  // that the faults begin early.
  Baseline longer = run_baseline_until(runner, late_end);
  ObservedRun work = std::move(baseline.work);
  work.overloaded = std::move(longer.work.overloaded);
  return {.work = std::move(work), .run = std::move(longer.run), .end = late_end};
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
  if (fault.tries_each_step && run.was_run) crash_at_harmful_steps(runner, baseline, chosen, run);
  if (!run.fails_any_goal() && !request.is_trial) check_uncaught_commit_exceptions(runner, exceptions, run);
  return run;
}

bool runs_several_plans(const ReviewFault& fault) {
  return fault.tries_each_step || fault.kind == ReviewFault::Kind::own_timeline;
}

FaultPlan plan_from_baselines(const RowRequest& request, std::span<const Baseline> cycle) {
  const ReviewFault& fault = request.requested_fault();
  INVARIANT(!runs_several_plans(fault), "the plan of this fault follows from the baselines");
  if (fault.kind == ReviewFault::Kind::none) return cycle.back().run.plan;
  return plan_fault(request.design, fault, cycle.back(), choose_fault_targets(request.design, fault, cycle));
}

}  // namespace kafkasim::sim
