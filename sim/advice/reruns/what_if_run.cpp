#include "sim/advice/reruns/what_if_run.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/run/world/observers.hpp"

namespace kafkasim::sim {
namespace {

bool is_within_run_budget(const Simulation& simulation, const RunBudget& budget) {
  const bool is_cancelled = budget.is_cancelled != nullptr && *budget.is_cancelled;
  return simulation.events() < budget.events && !is_cancelled;
}

// Executes the events before `end`, or all events if `end` is kNever. It stops early if the budget is used up.
void simulate_within_budget(Simulation& simulation, Instant end, const RunBudget& budget) {
  while (is_within_run_budget(simulation, budget)) {
    if (end != kNever && simulation.next_at() >= end) return;
    if (!simulation.step()) return;
  }
}

}  // namespace

std::optional<std::int64_t> shown_number(const Result& result, const std::string& expression) {
  for (const ShownValue& shown : result.shown)
    if (shown.expression == expression && shown.measured.is_number())
      return shown.measured.number / std::max<std::int64_t>(1, shown.measured.divisor);
  return std::nullopt;
}

void read_metric(WhatIfRun& run, const Symptom& symptom) {
  if (!symptom.metric) return;
  const std::optional<std::int64_t> value = shown_number(run.result, symptom.metric.expression());
  if (!value && !symptom.expectation) run.unfinished = true;
  run.remaining = value.value_or(0);
}

WhatIfRun run_what_if(Scenario scenario, const Symptom& symptom, const RunBudget& budget) {
  try {
    Simulation simulation{showing_metric(std::move(scenario), symptom)};
    simulation.leave_out_latency_parts();
    LagMeter lag{simulation.world()};
    return finish_what_if(simulation, lag, symptom, budget);
  } catch (const WarmStartFailed&) {
    return {.result = {}, .unfinished = true};
  }
}

WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget) {
  ObserverList observers;
  observers.add(lag);
  simulation.observe(&observers);
  simulation.end_timeline_by(budget.timeline_ends_by);
  HostAssignments assignments_before_fault;
  try {
    if (symptom.first_fault != kNever) {
      simulate_within_budget(simulation, symptom.first_fault, budget);
      assignments_before_fault = host_assignments(simulation.view());
    }
    simulate_within_budget(simulation, kNever, budget);
  } catch (const RunStopped& stopped) {
    // An interrupt or a timeout ends the whole command. Any other reason ends only this run.
    if (stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout) throw;
  }
  simulation.observe(nullptr);
  if (!simulation.over()) return {.result = {}, .unfinished = true};
  const View view = simulation.view();
  Verdict verdict = judge(view);
  WhatIfRun run{.result = make_result(simulation, verdict, lag)};
  run.pauses = simulation.focus().pauses();
  run.fault_targets = fault_targets(view.scenario(), run.result, symptom, assignments_before_fault);
  read_metric(run, symptom);
  return run;
}

}  // namespace kafkasim::sim
