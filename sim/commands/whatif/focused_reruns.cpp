#include "sim/commands/whatif/focused_reruns.hpp"

#include <utility>

#include "sim/commands/whatif/rerun_metric.hpp"
#include "sim/run/simulation/focus_limits.hpp"

namespace kafkasim::sim {

std::optional<FocusedBaseline> focused_baseline(const Scenario& scenario, const Result& whole, const Symptom& symptom) {
  constexpr std::uint64_t kLongRunEvents = 1'000'000;
  constexpr Duration kLongRunTime = 3min;
  if (whole.events < kLongRunEvents || whole.simulated < kLongRunTime || !focus_obstacle(scenario).reason.empty())
    return std::nullopt;
  const ExpectationResult* expected = expectation_of(whole, symptom);
  if (expected != nullptr && !is_unchanged_by_focus(scenario, expected->text, expected->line)) return std::nullopt;
  FocusedBaseline focused{scenario, symptom, {}};
  if (!focused.scenario.focus) focused.scenario.focus.emplace();
  focused.symptom = with_metric(focused.scenario, whole, symptom);
  if (expected == nullptr && (focused.symptom.metric.empty() || 4 * focused.symptom.baseline < amount(whole, symptom)))
    return std::nullopt;
  WhatIfRun run = run_what_if(focused.scenario, focused.symptom);
  if (run.unfinished || 2 * run.result.events > whole.events || run.pauses.empty()) return std::nullopt;
  if (const ExpectationResult* again = expectation_of(run.result, symptom);
      expected != nullptr && (again == nullptr || again->holds))
    return std::nullopt;
  for (const LoadPause& pause : run.pauses) focused.paused += pause.end - pause.begin;
  focused.scenario.focus = std::move(run.pauses);
  focused.result = std::move(run.result);
  return focused;
}

}  // namespace kafkasim::sim
