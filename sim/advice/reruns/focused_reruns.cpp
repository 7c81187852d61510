#include "sim/advice/reruns/focused_reruns.hpp"

#include <algorithm>
#include <utility>

#include "sim/record/result/coverage.hpp"
#include "sim/run/simulation/focus_limits.hpp"

namespace kafkasim::sim {

void expect_first_change(Reruns& whole) {
  const Symptom& symptom = whole.symptom;
  for (const ConfigChange& change : candidate_changes(symptom.finding.value_or(Finding{}), symptom, *whole.scenario))
    if (!change.already_set && change.tradeoff.empty())
      return whole.expect({whole.with(with_needed_removals(whole.plan, {change}).front())});
}

std::unique_ptr<Reruns> focused_reruns(Reruns& whole) {
  constexpr std::uint64_t kLongRunEvents = 1'000'000;
  const Result& run = *whole.before;
  const Symptom& symptom = whole.symptom;
  Scenario scenario = *whole.scenario;
  if (run.events < kLongRunEvents || run.simulated < kLongRunTime || !focus_obstacle(scenario).reason.empty())
    return nullptr;
  const ExpectationResult* expected = expectation_of(run, symptom);
  if (expected != nullptr && !is_judged_by_focus(scenario, expected->text, expected->holds)) return nullptr;
  if (!whole.plan.focus) expect_first_change(whole);  // a whole run takes longer than several focused ones
  if (!scenario.focus) scenario.focus.emplace();
  auto focused = std::make_unique<Reruns>(whole.plan, std::make_shared<const Scenario>(scenario), run, symptom);
  focused->choose_metric();
  if (expected == nullptr && (focused->symptom.metric.empty() || 4 * focused->symptom.baseline < amount(run, symptom)))
    return nullptr;
  const WhatIfRun& baseline = *focused->get({focused->with({})}).front();
  if (baseline.unfinished || 2 * baseline.result.events > run.events || baseline.pauses.empty()) return nullptr;
  if (const ExpectationResult* again = expectation_of(baseline.result, symptom);
      expected != nullptr && (again == nullptr || again->holds))
    return nullptr;
  focused->plan.focus = scenario.focus = baseline.pauses;
  focused->scenario = std::make_shared<const Scenario>(std::move(scenario));
  focused->before = &baseline.result;
  whole.symptom = focused->symptom;
  return focused;
}

void confirm_with_whole_runs(Reruns& whole, std::vector<Remedy>& remedies) {
  const Result& before = *whole.before;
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
  whole.plan.extra_seeds = whole.plan.other_targets = 0;
  AffectedSeeds seeds;
  for (std::size_t i = 0; Remedy & confirmed : try_changes(whole, changes, seeds)) {
    Remedy& focused = remedies[chosen[i++]];
    if (confirmed.outcome <= Remedy::Outcome::sometimes) {  // only the focused runs have tried other seeds and targets
      confirmed.outcome = confirmed.needed_duration > Duration{} ? Remedy::Outcome::sometimes : focused.outcome;
      confirmed.seeds_prevented = focused.seeds_prevented;
      confirmed.seeds_tested = focused.seeds_tested;
      confirmed.seeds_wanted = focused.seeds_wanted;
      confirmed.targets_tested = focused.targets_tested;
    }
    focused = std::move(confirmed);
  }
}

}  // namespace kafkasim::sim
