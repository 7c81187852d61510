#include "sim/commands/whatif/tried_run.hpp"

#include <utility>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/outage_windows.hpp"
#include "sim/commands/whatif/trials.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {

namespace {

// Of the one outage or pause that a complaint is about: how long it takes in this run.
std::int64_t amount_in(const View& view, const Result& result, const Complaint& complaint) {
  if (complaint.from == kNever) return amount(result, complaint);
  Duration longest{};
  const auto consider = [&](const std::string& partition, Instant begin, Instant end) {
    if (partition == complaint.partition && begin < complaint.to && end > complaint.from)
      longest = std::max(longest, end - begin);
  };
  if (complaint.kind == SymptomKind::outage)
    for (const OutageWindow& window : outage_windows(view, complaint.of))
      consider(view.names().name(window.partition), window.begin, window.end);
  for (const auto& [group, figures] : result.groups)
    for (const RebalanceFigures& rebalance : figures.rebalances)
      for (const auto& [partition, pause] : rebalance.pauses)
        if (complaint.kind == SymptomKind::pause && group == complaint.of) consider(partition, pause.begin, pause.end);
  return longest.count();
}

}  // namespace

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
  run.left = amount_in(view, run.result, complaint);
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
