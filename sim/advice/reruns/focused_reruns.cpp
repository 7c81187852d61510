#include "sim/advice/reruns/focused_reruns.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/reruns/confirmation.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/run/simulation/focus_limits.hpp"

namespace kafkasim::sim {
namespace {

// The indices of the remedies that get a whole run. Those that keep the guarantees come first.
std::vector<std::size_t> remedies_to_confirm(const Result& before, const std::vector<Remedy>& remedies) {
  constexpr std::uint64_t kEventsOfWholeRuns = 10'000'000;
  const bool is_whole = !before.coverage || before.coverage->pauses.empty();
  const std::uint64_t most = is_whole ? std::max<std::uint64_t>(1, kEventsOfWholeRuns / before.events) : 0;
  std::vector<std::size_t> chosen;
  for (const bool weakens : {false, true})
    for (std::size_t i = 0; i < remedies.size() && chosen.size() < most; ++i)
      if (remedies[i].removes_symptom() && remedies[i].proposal.weakens_guarantee() == weakens) chosen.push_back(i);
  return chosen;
}

// Only the focused runs have tried other seeds and targets.
Remedy combined_remedy(Remedy whole, const Remedy& focused) {
  if (!whole.removes_symptom()) return whole;
  const bool was_too_short = whole.confirmation.needed_run > Duration{};
  whole.outcome = was_too_short ? outcomes::PreventsSometimes{} : focused.outcome;
  const SeedCounts& seeds = focused.confirmation.seeds;
  whole.confirmation.seeds = {.wanted = seeds.wanted, .tested = seeds.tested, .prevented = seeds.prevented};
  whole.confirmation.targets = focused.confirmation.targets;
  return whole;
}

}  // namespace

void expect_first_change(Reruns& whole) {
  const Symptom& symptom = whole.symptom;
  for (const Proposal& proposal : proposals_for(*whole.scenario, symptom.finding.value_or(Finding{}), symptom))
    if (!proposal.is_already_set && !proposal.weakens_guarantee())
      return whole.expect({whole.with(with_needed_removals(whole.plan, {proposal}).front())});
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
  if (expected == nullptr && (!focused->symptom.metric || 4 * focused->symptom.baseline < amount(run, symptom)))
    return nullptr;
  const WhatIfRun& baseline = *focused->get(focused->without_change());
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
  for (Remedy& remedy : remedies)
    remedy.confirmation.lacks_whole_run = remedy.removes_symptom() || remedy.is<outcomes::CausesOtherSymptom>() ||
                                          remedy.effect.trend == SymptomTrend::clear_gain;
  const std::vector<std::size_t> chosen = remedies_to_confirm(*whole.before, remedies);
  std::vector<Proposal> proposals;
  proposals.reserve(chosen.size());
  for (const std::size_t index : chosen) proposals.push_back(remedies[index].proposal);
  whole.plan.extra_seeds = whole.plan.other_targets = 0;
  AffectedSeeds seeds;
  const std::vector<Remedy> confirmed = try_changes(whole, proposals, seeds);
  for (std::size_t i = 0; i < chosen.size(); ++i)
    remedies[chosen[i]] = combined_remedy(confirmed[i], remedies[chosen[i]]);
}

}  // namespace kafkasim::sim
