#include "sim/why/tried_run.hpp"

#include <utility>

#include "sim/kernel/run_limits.hpp"
#include "sim/measure/evaluate.hpp"
#include "sim/record/lag_meter.hpp"
#include "sim/report/observers.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/simulation.hpp"
#include "sim/why/silences.hpp"
#include "sim/why/trials.hpp"

namespace kafkasim::sim {

TriedRun try_run(std::shared_ptr<const Scenario> scenario, const Complaint& complaint, const TrialBound& bound) {
  Simulation simulation{std::move(scenario)};
  simulation.leave_out_latency_parts();
  LagMeter lag{simulation.world()};
  return finish_run(simulation, lag, complaint, bound);
}

TriedRun finish_run(Simulation& simulation, LagMeter& lag, const Complaint& complaint, const TrialBound& bound) {
  ObserverList observers;
  observers.add(lag);
  simulation.observe(&observers);
  simulation.end_timeline_by(bound.timeline_ends_by);
  try {
    while (simulation.events() < bound.events && simulation.step()) {
    }
  } catch (const RunStopped& stopped) {
    if (stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout) throw;
  }
  simulation.observe(nullptr);
  if (!simulation.over()) return {.result = {}, .unfinished = true};
  const View view = simulation.view();
  const Verdict verdict = judge(view);
  TriedRun run{make_result(simulation, verdict, evaluate_expectations(view, verdict), lag)};
  run.left = amount(view, run.result, complaint);
  return run;
}

std::optional<Scenario> planned(const TrialPlan& plan, const std::string& set, std::uint64_t seed) {
  std::vector<std::string> sets = plan.sets;
  if (!set.empty()) sets.push_back(set);
  Loaded loaded = load_scenario_file(plan.file, {std::move(sets), seed});
  for (Scenario& scenario : loaded.scenarios)
    if (scenario.variant == plan.variant) return std::move(scenario);
  return std::nullopt;
}

}  // namespace kafkasim::sim
