#include "sim/api/run.hpp"

#include <algorithm>
#include <chrono>

#include "core/base/invariant.hpp"
#include "sim/analysis/causes/analysis.hpp"
#include "sim/analysis/claims/checker.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/analysis/story/reactions.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/record/recording/recorder.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kGlanceEvery = 4096;  // events

// A label replaces the list of settings by which the summary otherwise describes a client.
void add_labels(const Scenario& scenario, Result& result) {
  for (const Trait& label : scenario.labels) {
    const auto described = std::find_if(result.traits.begin(), result.traits.end(),
                                        [&](const Trait& trait) { return trait.of == label.of; });
    if (described == result.traits.end() || label.of == scenario.variant)
      result.traits.push_back(label);
    else
      *described = label;
  }
}

// Ends the traffic, and lets the run settle for a second of real time.
EarlyStop end_early(Simulation& simulation) {
  const auto deadline = std::chrono::steady_clock::now() + 1s;
  const StopReason reason = run_limits.requested;
  run_limits.reports_partial = true;
  EarlyStop stop{
      reason, simulation.now(), simulation.world().scenario().duration, {}, stop_position(simulation.world(), reason)};
  simulation.end_traffic_now();
  while (simulation.step())
    if (simulation.world().phase != Phase::traffic && std::chrono::steady_clock::now() > deadline)
      simulation.stop_settling();
  return stop;
}

// Returns false if the caller has stopped the run. `stop` says where a partial run has ended.
bool run_to_end(Simulation& simulation, const RunWatch& watch, std::optional<EarlyStop>& stop) {
  try {
    if (watch.keeps_partial) simulation.ignore_stop_requests();
    while (simulation.step()) {
      if (simulation.events() % kGlanceEvery != 0) continue;
      if (watch.keeps_partial && run_limits.requested != StopReason::none)
        stop = end_early(simulation);
      else if (watch.go_on && !watch.go_on(simulation.events(), simulation.now()) && !watch.keeps_partial &&
               run_limits.requested != StopReason::timeout)  // the watchdog stops the run and names the pending work
        return false;
    }
    return true;
  } catch (const InvariantViolation& broken) {
    throw InvariantViolation{std::string{broken.what()} + "\n  seed " +
                             std::to_string(simulation.world().scenario().seed) + ", simulated time " +
                             clock_text(simulation.now()) + ", event " + std::to_string(simulation.events())};
  }
}

RecordingNeeds needs_of(const RunWatch& watch) {
  RecordingNeeds needs;
  if (watch.output != nullptr) watch.output->add_needs(needs);
  needs.facts = needs.facts || watch.story;
  needs.series = needs.series || watch.flows;
  needs.boxes = needs.boxes || watch.pictures != nullptr;
  if (watch.log_level != "off") needs.log = watch.log;
  needs.log_level = watch.log_level;
  needs.observer = watch.observer;
  return needs;
}

void explain_run(const Recording& recording, const RunWatch& watch, Result& result) {
  const View& view = recording.view;
  const Facts& facts = recording.facts;
  const Verdict& verdict = recording.verdict;
  const FactIndex index{view, facts, verdict};
  analyze(index, result);
  if (watch.edit_findings) watch.edit_findings(result);
  if (watch.read_findings) watch.read_findings(view, facts, result);
  check_claims(view, facts, result);
  result.problems = list_problems(result);
  result.story = narrate(index, result);
}

}  // namespace

std::optional<Result> run_scenario(std::shared_ptr<const Scenario> scenario, const RunWatch& watch) {
  const RecordingNeeds needs = needs_of(watch);
  Simulation simulation{std::move(scenario)};
  Recorder recorder{simulation, needs};
  std::optional<EarlyStop> stop;
  if (!run_to_end(simulation, watch, stop)) return std::nullopt;

  Verdict verdict = judge(simulation.view());
  Result result = make_result(simulation, verdict, recorder.lag());
  add_coverage(simulation, std::move(stop), result);
  add_warnings(simulation.view(), result);
  const Recording recording = recorder.finish(std::move(verdict));
  result.flows = recording.flows;

  if (watch.story) explain_run(recording, watch, result);
  if (watch.story || watch.output != nullptr)
    result.reactions = list_reactions({recording.view, recording.facts, recording.verdict}, result);
  add_labels(recording.view.scenario(), result);

  if (watch.pictures != nullptr) *watch.pictures = recording.boxes;
  if (watch.output != nullptr) watch.output->write(recording, result, watch.story);
  return result;
}

}  // namespace kafkasim::sim
