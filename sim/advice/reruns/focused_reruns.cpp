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

// Whether the original run is long enough, and a focused run can judge its scenario and its symptom.
bool is_worth_focusing(const Reruns& whole) {
  constexpr std::uint64_t kLongRunEvents = 1'000'000;
  const Result& original = *whole.before;
  if (original.events < kLongRunEvents || original.simulated < kLongRunTime) return false;
  if (!focus_obstacle(*whole.scenario).reason.empty()) return false;
  const ExpectationResult* const expectation = expectation_of(original, whole.symptom);
  return expectation == nullptr || is_judged_by_focus(*whole.scenario, expectation->text, expectation->holds);
}

// Whether the reference run shows at least a quarter of the symptom's amount in the original run.
bool focus_keeps_enough_of_symptom(const Symptom& focused, std::int64_t original_amount) {
  return focused.metric && 4 * focused.original_amount >= original_amount;
}

// Whether the reference run has paused the load, and has taken at most half of the original events.
bool focus_saves_enough_events(const WhatIfRun& reference, const Result& original) {
  return !reference.unfinished && !reference.pauses.empty() && 2 * reference.result.events <= original.events;
}

bool expectation_fails_in_reference(const WhatIfRun& reference, const Symptom& symptom) {
  const ExpectationResult* const expectation = expectation_of(reference.result, symptom);
  return expectation != nullptr && !expectation->holds;
}

// The number of whole runs that the confirmation may take.
std::size_t most_whole_runs(const Result& original) {
  constexpr std::uint64_t kEventsOfAllWholeRuns = 10'000'000;
  const bool was_focused = original.coverage && !original.coverage->pauses.empty();
  if (was_focused) return 0;
  return static_cast<std::size_t>(std::max<std::uint64_t>(1, kEventsOfAllWholeRuns / original.events));
}

// The indices of the remedies that get a whole run. The remedies that weaken no guarantee come first.
std::vector<std::size_t> remedies_to_confirm(const Result& original, const std::vector<Remedy>& remedies) {
  std::vector<std::size_t> chosen;
  for (std::size_t i = 0; i < remedies.size(); ++i)
    if (remedies[i].removes_symptom()) chosen.push_back(i);
  std::ranges::stable_partition(chosen, [&](std::size_t i) { return !remedies[i].proposal.weakens_guarantee(); });
  chosen.resize(std::min(chosen.size(), most_whole_runs(original)));
  return chosen;
}

bool has_helped_in_focused_runs(const Remedy& remedy) {
  return remedy.removes_symptom() || remedy.is<outcomes::CausesOtherSymptom>() ||
         remedy.effect.trend == SymptomTrend::clear_gain;
}

// Combines the two results for one change. The whole run decides whether the change removes the symptom. If it does,
// the focused runs decide how reliably, because only they have tried extra seeds and other targets.
Remedy combined_remedy(Remedy whole, const Remedy& focused) {
  if (!whole.removes_symptom()) return whole;
  const bool lacks_longer_run = whole.confirmation.needed_run > Duration{};
  whole.outcome = lacks_longer_run ? outcomes::PreventsSometimes{} : focused.outcome;
  const SeedCounts& seeds = focused.confirmation.seeds;
  whole.confirmation.seeds = {.wanted = seeds.wanted, .tested = seeds.tested, .prevented = seeds.prevented};
  whole.confirmation.targets = focused.confirmation.targets;
  return whole;
}

}  // namespace

void prefetch_first_change(Reruns& whole) {
  const Symptom& symptom = whole.symptom;
  for (const Proposal& proposal : proposals_for(*whole.scenario, symptom.finding.value_or(Finding{}), symptom)) {
    if (proposal.is_already_set || proposal.weakens_guarantee()) continue;
    const Proposal runnable = with_needed_removals(whole.plan, {proposal}).front();
    whole.prefetch({whole.with(runnable)});
    return;
  }
}

std::unique_ptr<Reruns> focused_reruns(Reruns& whole) {
  if (!is_worth_focusing(whole)) return nullptr;
  // A whole run takes longer than several focused ones, so the first confirmation starts now.
  if (!whole.plan.focus) prefetch_first_change(whole);

  // Make the reference run. An empty list of pauses lets the run choose its pauses.
  const Result& original = *whole.before;
  Scenario scenario = *whole.scenario;
  if (!scenario.focus) scenario.focus.emplace();
  auto focused =
      std::make_unique<Reruns>(whole.plan, std::make_shared<const Scenario>(scenario), original, whole.symptom);
  focused->choose_metric();  // executes the rerun without a change

  // Check that the reference run can replace the original run.
  const bool is_about_expectation = expectation_of(original, whole.symptom) != nullptr;
  if (!is_about_expectation && !focus_keeps_enough_of_symptom(focused->symptom, amount(original, whole.symptom)))
    return nullptr;
  const WhatIfRun& reference = *focused->get(focused->without_change());
  if (!focus_saves_enough_events(reference, original)) return nullptr;
  if (is_about_expectation && !expectation_fails_in_reference(reference, whole.symptom)) return nullptr;

  // All later focused reruns use the pauses of the reference run, and are compared with that run.
  scenario.focus = reference.pauses;
  focused->plan.focus = reference.pauses;
  focused->scenario = std::make_shared<const Scenario>(std::move(scenario));
  focused->before = &reference.result;
  whole.symptom = focused->symptom;  // the whole runs use the same metric
  return focused;
}

void confirm_with_whole_runs(Reruns& whole, std::vector<Remedy>& remedies) {
  // The remedies that get a whole run are replaced below, and so lose this mark.
  for (Remedy& remedy : remedies) remedy.confirmation.lacks_whole_run = has_helped_in_focused_runs(remedy);

  const std::vector<std::size_t> chosen = remedies_to_confirm(*whole.before, remedies);
  std::vector<Proposal> proposals;
  proposals.reserve(chosen.size());
  for (const std::size_t index : chosen) proposals.push_back(remedies[index].proposal);

  // The focused runs have already tried the extra seeds and the other targets.
  whole.plan.extra_seeds = 0;
  whole.plan.other_targets = 0;
  AffectedSeeds seeds;
  const std::vector<Remedy> confirmed = try_changes(whole, proposals, seeds);  // in the order of `proposals`
  for (std::size_t i = 0; i < chosen.size(); ++i)
    remedies[chosen[i]] = combined_remedy(confirmed[i], remedies[chosen[i]]);
}

}  // namespace kafkasim::sim
