#include "sim/commands/whatif/what_if_run.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/lag.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/analysis/causes/outage_windows.hpp"
#include "sim/commands/whatif/remedy.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/control/control_recorder.hpp"
#include "sim/record/recorder/fact_recorder.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {

namespace {

// The amount of the symptom in this run. For a symptom that is one outage or pause, it is the longest that overlaps it.
std::int64_t amount_in(const View& view, const Result& result, const Symptom& symptom) {
  // A what-if run has no findings, so the history counts the exceptions of a group.
  if (const GroupHistory* group = view.history().group(symptom.client);
      group != nullptr && symptom.kind == SymptomKind::errors) {
    std::int64_t calls = 0;
    for (const auto& [exception, count] : group->exceptions) calls += count;
    return calls;
  }
  if (symptom.from == kNever) return amount(result, symptom);
  Duration longest{};
  const auto consider = [&](const std::string& partition, Instant begin, Instant end) {
    if (partition == symptom.partition && begin < symptom.to && end > symptom.from)
      longest = std::max(longest, end - begin);
  };
  if (symptom.kind == SymptomKind::outage)
    for (const OutageWindow& window : outage_windows(view, symptom.client))
      consider(view.names().name(window.partition), window.begin, window.end);
  for (const auto& [group, figures] : result.groups)
    for (const RebalanceFigures& rebalance : figures.rebalances)
      for (const auto& [partition, pause] : rebalance.pauses)
        if (symptom.kind == SymptomKind::pause && group == symptom.client) consider(partition, pause.begin, pause.end);
  return longest.count();
}

// The amount that the finding on the group's lag would have in this run.
std::int64_t lag_in(const View& view, const Facts* facts, const Result& result, const Symptom& symptom) {
  const std::vector<GroupSpec>& groups = view.scenario().consumers;
  const auto spec = std::find_if(groups.begin(), groups.end(),
                                 [&](const GroupSpec& candidate) { return candidate.name == symptom.client; });
  const LagFigures* lag = find_figures(result.lag, symptom.client);
  if (spec == groups.end() || lag == nullptr) return 0;
  if (facts != nullptr)
    return lag_amount(*facts, static_cast<std::int32_t>(spec - groups.begin()), *lag, *symptom.scope);
  return symptom.quantity == Symptom::Quantity::peak_backlog ? lag->max_backlog : peak_lag_amount(*lag);
}

// Adds the pipeline's findings on wrong counts, without explanations. Returns false if the counts cannot be measured.
bool add_wrong_counts(const View& view, const std::string& pipeline, Result& result) {
  for (const SymptomKind kind : kWrongCountKinds) {
    const std::optional<std::int64_t> counts = wrong_counts(view, pipeline, kind);
    if (!counts) return false;
    result.findings.push_back(
        {.kind = kind, .client = pipeline, .symptom = {}, .amount = *counts, .scope = Finding::Scope::end_of_run});
  }
  return true;
}

// Measures the longest reassignment of a topic, because a what-if run has no findings.
class ReassignmentMeter : public EventObserver {
 public:
  explicit ReassignmentMeter(TopicId topic) : topic_{topic} {}

  bool watches_events() const override { return false; }
  bool watches(std::size_t kind) const override {
    return kind == kNoteKind<PartitionChanged> || kind == kNoteKind<TopicDeleted>;
  }
  void executing(const World& /*world*/, std::uint64_t /*number*/, const Event& /*event*/) override {}
  void noted(const World& world, HostIndex /*who*/, const Note& note) override {
    const Instant now = View{world}.now();
    if (const auto* deletion = get_if<TopicDeleted>(&note); deletion != nullptr && deletion->topic == topic_) {
      longest_ = longest(now);
      since_.clear();
    }
    const auto* change = get_if<PartitionChanged>(&note);
    if (change == nullptr || change->partition.topic != topic_) return;
    const auto move = since_.try_emplace(change->partition.partition, now).first;
    if (!change->after.adding.empty() || !change->after.removing.empty()) return;
    longest_ = std::max(longest_, now - move->second);
    since_.erase(move);
  }
  /// Includes the reassignments that are in progress.
  Duration longest(Instant now) const {
    Duration time = longest_;
    for (const auto& [partition, since] : since_) time = std::max(time, now - since);
    return time;
  }

 private:
  TopicId topic_;
  std::map<std::int32_t, Instant> since_;  // by partition
  Duration longest_{};
};

}  // namespace

WhatIfRun run_what_if(std::shared_ptr<const Scenario> scenario, const Symptom& symptom, const RunBudget& budget) {
  Simulation simulation{std::move(scenario)};
  simulation.leave_out_latency_parts();
  LagMeter lag{simulation.world()};
  return finish_what_if(simulation, lag, symptom, budget);
}

WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget) {
  ObserverList observers;
  observers.add(lag);
  std::optional<ControlRecorder> control;
  if (symptom.kind == SymptomKind::controller) observers.add(control.emplace(simulation.world()));
  std::optional<ReassignmentMeter> moves;
  if (symptom.kind == SymptomKind::reassignment) observers.add(moves.emplace(simulation.view().topic(symptom.client)));
  std::optional<FactRecorder> recorder;
  if (needs_facts(symptom)) observers.add(recorder.emplace(simulation.world()));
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
  if (control) {
    const ControlFacts facts = control->finish(simulation.world());
    for (const ControlOutage& outage : facts.outages)
      run.result.longest_controller_outage = std::max(run.result.longest_controller_outage, outage.length(view.now()));
  }
  if (is_wrong_count(symptom) && !add_wrong_counts(view, symptom.client, run.result))
    return {.result = {}, .unfinished = true};
  const std::optional<Facts> facts = recorder ? std::optional{recorder->finish(simulation.world())} : std::nullopt;
  run.remaining = symptom.quantity != Symptom::Quantity::metric
                      ? lag_in(view, facts ? &*facts : nullptr, run.result, symptom)
                  : moves ? moves->longest(view.now()).count()
                          : amount_in(view, run.result, symptom);
  return run;
}

std::optional<Scenario> load_with_change(const WhatIfPlan& plan, const std::string& set, std::uint64_t seed) {
  Loaded loaded = load_scenario_file(plan.file, {plan.sets, seed, set, plan.variant});
  for (Scenario& scenario : loaded.scenarios)
    if (scenario.variant == plan.variant) return std::move(scenario);
  return std::nullopt;
}

}  // namespace kafkasim::sim
