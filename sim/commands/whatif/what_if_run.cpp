#include "sim/commands/whatif/what_if_run.hpp"

#include <algorithm>
#include <utility>

#include "sim/analysis/causes/analysis.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/commands/whatif/effective_settings.hpp"
#include "sim/commands/whatif/remedy.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/recorder/fact_recorder.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

// An upper bound for what remains of an outage that is now too short to be a finding.
Duration longest_brief_gap(const View& view, const Finding& outage) {
  Duration longest{};
  const auto consider = [&](const PartitionMap<GapMeter>& meters) {
    for (const auto& [tp, meter] : meters)
      if (view.names().name(tp) == outage.partition_names.front()) longest = meter.longest_brief();
  };
  if (const GroupHistory* group = view.history().group(outage.client)) consider(group->gap_by_partition);
  for (const auto& [host, producer] : view.history().producers())
    if (view.history().host_name(host) == outage.client) consider(producer.gap_by_partition);
  return longest;
}

}  // namespace

WhatIfRun run_what_if(std::shared_ptr<const Scenario> scenario, const Symptom& symptom, const RunBudget& budget,
                      Findings findings) {
  Simulation simulation{std::move(scenario)};
  simulation.leave_out_latency_parts();
  LagMeter lag{simulation.world()};
  return finish_what_if(simulation, lag, symptom, budget, findings);
}

WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget,
                         Findings findings) {
  ObserverList observers;
  observers.add(lag);
  std::optional<FactRecorder> recorder;
  if (findings == Findings::always || needs_findings(symptom)) observers.add(recorder.emplace(simulation.world()));
  simulation.observe(&observers);
  simulation.end_timeline_by(budget.timeline_ends_by);
  try {
    while (simulation.events() < budget.events && simulation.step()) {
    }
  } catch (const RunStopped& stopped) {
    if (stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout) throw;
  }
  simulation.observe(nullptr);
  if (!simulation.over()) return {.result = {}, .unfinished = true};
  const View view = simulation.view();
  const Verdict verdict = judge(view);
  WhatIfRun run{make_result(simulation, verdict, evaluate_expectations(view, verdict), lag)};
  if (is_wrong_count(symptom) && !wrong_counts(view, symptom.client, symptom.kind))
    return {.result = {}, .unfinished = true};
  if (recorder) {
    const Facts facts = recorder->finish(simulation.world());
    analyze({view, facts, verdict}, run.result);
  }
  run.remaining = amount(run.result, symptom);
  if (run.remaining == 0 && symptom.finding && symptom.kind == SymptomKind::outage && symptom.finding->number > 0)
    run.remaining = longest_brief_gap(view, *symptom.finding).count();
  return run;
}

std::optional<Scenario> load_with_change(const WhatIfPlan& plan, const std::string& set, std::uint64_t seed) {
  Loaded loaded = load_scenario_file(plan.file, {plan.sets, seed, set, plan.variant});
  for (Scenario& scenario : loaded.scenarios)
    if (scenario.variant == plan.variant && !is_overridden_by_member(set, scenario)) return std::move(scenario);
  return std::nullopt;
}

}  // namespace kafkasim::sim
