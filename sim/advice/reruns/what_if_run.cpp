#include "sim/advice/reruns/what_if_run.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/fixes/effective_settings.hpp"
#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/advice/reruns/rerun_metric.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {

std::size_t WhatIfPlan::affordable(std::size_t wanted, const Result& run) const {
  if (budget == nullptr) return wanted;
  const auto runs = static_cast<std::size_t>(std::max<std::int64_t>(0, budget->total - budget->spent) / work_of(run));
  if (runs < wanted) budget->has_shortened = true;
  return std::min(runs, wanted);
}

void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t done, const Result& run) {
  constexpr std::int64_t kMostWork = 16'000'000;
  constexpr std::int64_t kFewestRuns = 5;  // even the longest run gets an answer
  constexpr std::int64_t kRunsPerSeed = 12;
  budget.total = std::max(kMostWork - done, kFewestRuns * work_of(run));
  plan.budget = &budget;
  const auto seeds = static_cast<std::size_t>(budget.total / work_of(run) / kRunsPerSeed);
  if (seeds >= plan.extra_seeds) return;
  budget.has_shortened = true;
  plan.extra_seeds = seeds;
  plan.other_targets = 2 * seeds + 1;
  if (seeds > 0) plan.extra_seed_range = {plan.seed + 1, plan.seed + 3 * seeds};
}

std::optional<std::int64_t> shown_number(const Result& result, const std::string& expression) {
  for (const ShownValue& shown : result.shown)
    if (shown.expression == expression && shown.measured.is_number())
      return shown.measured.number / std::max<std::int64_t>(1, shown.measured.divisor);
  return std::nullopt;
}

void read_metric(WhatIfRun& run, const Symptom& symptom) {
  if (symptom.metric.empty()) return;
  const std::optional<std::int64_t> value = shown_number(run.result, symptom.metric);
  run.unfinished = run.unfinished || (!value && !symptom.expectation);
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
  HostRoles roles;
  const auto run_until = [&](Instant end) {
    while (simulation.events() < budget.events && (budget.is_cancelled == nullptr || !*budget.is_cancelled) &&
           (end == kNever || simulation.next_at() < end) && simulation.step()) {
    }
  };
  try {
    if (symptom.first_fault != kNever) {
      run_until(symptom.first_fault);
      roles = host_roles(simulation.view());
    }
    run_until(kNever);
  } catch (const RunStopped& stopped) {
    if (stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout) throw;
  }
  simulation.observe(nullptr);
  if (!simulation.over()) return {.result = {}, .unfinished = true};
  const View view = simulation.view();
  Verdict verdict = judge(view);
  WhatIfRun run{make_result(simulation, verdict, lag)};
  run.pauses = simulation.focus().pauses();
  run.fault_targets = fault_targets(view.scenario(), run.result, symptom, roles);
  read_metric(run, symptom);
  return run;
}

std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun) {
  LoadOptions options{plan.sets, rerun.seed, {plan.variant}, rerun.set};
  if (!rerun.prerequisite.empty()) options.sets.push_back(rerun.prerequisite);
  if (rerun.duration > Duration{}) options.sets.push_back("duration=" + std::to_string(rerun.duration / 1ms) + "ms");
  Loaded loaded = load_any_scenario(plan.file, options);
  for (Scenario& scenario : loaded.scenarios) {
    if (scenario.variant != plan.variant || is_overridden_by_member(rerun.set, scenario)) continue;
    if (rerun.target_shift > 0) {
      WhatIfPlan changed = plan;
      changed.sets = std::move(options.sets);
      if (!rerun.set.empty()) changed.sets.push_back(rerun.set);
      Node tree = tree_of_run(scenario, loaded.text, changed.sets, {});
      Node* const timeline = tree.find("timeline");
      INVARIANT(timeline != nullptr, "only a scenario with faults has other targets");
      shift_targets(*timeline, scenario, rerun.target_shift);
      return load_rerun(changed, {"timeline=" + yaml_text(*timeline, YamlStyle::one_line), "", rerun.seed});
    }
    scenario.focus = plan.focus;
    scenario.unsteady_key = {};  // a focused rerun only selects the changes for confirm_with_whole_runs()
    return std::move(scenario);
  }
  return std::nullopt;
}

std::vector<ConfigChange> with_needed_removals(const WhatIfPlan& plan, std::vector<ConfigChange> changes) {
  for (ConfigChange& change : changes) {
    ConflictingKeys needed = std::exchange(change.conflicts, {});
    if (needed.keys.empty() || load_rerun(plan, {change.set, "", plan.seed})) continue;
    for (std::size_t i = needed.keys.size(); i-- > 0 && needed.keys.size() > 1;) {
      ConflictingKeys fewer = needed;
      fewer.keys.erase(fewer.keys.begin() + static_cast<std::ptrdiff_t>(i));
      if (load_rerun(plan, {change.set, fewer.removal(), plan.seed})) needed = std::move(fewer);
    }
    change.prerequisite = needed.removal();
  }
  return changes;
}

}  // namespace kafkasim::sim
