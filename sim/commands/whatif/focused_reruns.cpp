#include "sim/commands/whatif/focused_reruns.hpp"

#include <algorithm>
#include <utility>

#include "sim/commands/whatif/rerun_metric.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/run/simulation/focus_limits.hpp"

namespace kafkasim::sim {

std::optional<FocusedBaseline> focused_baseline(const Scenario& scenario, const Result& whole, const Symptom& symptom) {
  constexpr std::uint64_t kLongRunEvents = 1'000'000;
  constexpr Duration kLongRunTime = 3min;
  if (whole.events < kLongRunEvents || whole.simulated < kLongRunTime || !focus_obstacle(scenario).reason.empty())
    return std::nullopt;
  const ExpectationResult* expected = expectation_of(whole, symptom);
  if (expected != nullptr && !is_judged_by_focus(scenario, expected->text, expected->holds)) return std::nullopt;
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

void confirm_with_whole_runs(WhatIfPlan plan, const Result& before, const Symptom& symptom,
                             std::vector<Remedy>& remedies) {
  constexpr std::uint64_t kEventsOfWholeRuns = 10'000'000;
  const bool is_whole = !before.coverage || before.coverage->pauses.empty();
  const std::uint64_t most = is_whole ? std::max<std::uint64_t>(1, kEventsOfWholeRuns / before.events) : 0;
  std::vector<std::size_t> chosen;
  std::vector<ConfigChange> changes;
  for (const bool weakens_guarantee : {false, true})
    for (std::size_t i = 0; i < remedies.size(); ++i) {
      Remedy& remedy = remedies[i];
      const bool helps = remedy.outcome <= Remedy::Outcome::sometimes;
      remedy.is_unconfirmed = helps || remedy.partly_reduced || remedy.outcome == Remedy::Outcome::other_symptom;
      if (!helps || remedy.change.tradeoff.empty() == weakens_guarantee || chosen.size() == most) continue;
      chosen.push_back(i);
      changes.push_back(remedy.change);
    }
  plan.focus.reset();
  plan.extra_seeds = 0;
  plan.budget = nullptr;
  AffectedSeeds seeds;
  for (std::size_t i = 0; Remedy& whole : try_changes(plan, before, symptom, changes, seeds)) {
    Remedy& focused = remedies[chosen[i++]];
    if (whole.outcome <= Remedy::Outcome::sometimes) {  // only the focused runs have tried other seeds
      whole.outcome = focused.outcome;
      whole.seeds_prevented = focused.seeds_prevented;
      whole.seeds_tested = focused.seeds_tested;
      whole.seeds_wanted = focused.seeds_wanted;
    }
    focused = std::move(whole);
  }
}

}  // namespace kafkasim::sim
