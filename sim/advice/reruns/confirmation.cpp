#include "sim/advice/reruns/confirmation.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "sim/advice/reruns/first_verdict.hpp"
#include "sim/advice/reruns/longer_run.hpp"
#include "sim/advice/reruns/other_targets.hpp"
#include "sim/advice/reruns/prevention.hpp"

namespace kafkasim::sim {
namespace {

// A partial gain does not make an expectation pass, so it is worth further runs only for other symptoms.
bool is_worth_confirming(const Remedy& remedy, const Symptom& symptom) {
  return remedy.is<outcomes::Prevents>() || (remedy.is<outcomes::Reduces>() && !symptom.expectation);
}

// Whether the symptom's expectation fails in the run. Without an expectation, the metric must exceed a tenth of its
// value with the original seed.
bool shows_symptom(const WhatIfRun& run, const Symptom& symptom) {
  if (run.unfinished) return false;
  if (const ExpectationResult* expected = expectation_of(run.result, symptom)) return !expected->holds;
  return run.remaining > symptom.original_amount / 10;
}

// The first and the last seed among which the affected seeds are searched for.
std::pair<std::uint64_t, std::uint64_t> seed_search_range(const WhatIfPlan& plan) {
  if (plan.extra_seed_range) return *plan.extra_seed_range;
  constexpr std::uint64_t kCandidatesPerWantedSeed = 5, kFewestCandidates = 20;
  const auto candidates = std::max<std::uint64_t>(kFewestCandidates, kCandidatesPerWantedSeed * plan.extra_seeds);
  return {plan.seed + 1, plan.seed + candidates};
}

// Runs the unchanged scenario with batches of seeds, and returns the runs that show the symptom.
// Each batch has as many seeds as are still missing. The search ends early if the range or the budget ends.
std::vector<const WhatIfRun*> find_affected_seeds(Reruns& reruns) {
  const WhatIfPlan& plan = reruns.plan;
  const auto [first, last] = seed_search_range(plan);
  std::vector<const WhatIfRun*> affected;
  std::uint64_t tried = 0;
  while (affected.size() < plan.extra_seeds && tried <= last - first) {
    const std::uint64_t missing = plan.extra_seeds - affected.size();
    const std::uint64_t untried = last - first - tried + 1;
    const std::size_t count = plan.affordable(static_cast<std::size_t>(std::min(missing, untried)), *reruns.before);
    if (count == 0) break;
    std::vector<Rerun> batch;
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint64_t seed = first + tried + i;
      if (seed != plan.seed) batch.push_back({.seed = seed});
    }
    tried += count;
    for (const WhatIfRun* run : reruns.get_all(batch))
      if (run != nullptr && shows_symptom(*run, reruns.symptom)) affected.push_back(run);
  }
  return affected;
}

// `before` and `after` are the runs of one seed without and with the change.
void count_seed(const Symptom& symptom, const WhatIfRun& before, const WhatIfRun* after, SeedCounts& counts) {
  ++counts.tested;
  if (after == nullptr || after->unfinished) return;
  if (is_prevented(symptom, before.remaining, *after) && !keeps_a_problem(symptom, before.result, after->result))
    ++counts.prevented;
  if (!is_a_gain(before.remaining, after->remaining)) return;
  ++counts.lower;
  if (is_clearly_less(symptom, before.remaining, after->remaining)) ++counts.reduced;
  counts.most_left = std::max(counts.most_left, after->remaining);
}

// A change that helps with only some seeds may have helped by chance.
void judge_by_seeds(Remedy& remedy, const SeedCounts& counts) {
  if (remedy.is<outcomes::Reduces>()) {
    const bool reduces_with_half_of_seeds = 2 * counts.reduced >= counts.tested;
    if (reduces_with_half_of_seeds) return;
    remedy.outcome = outcomes::DoesNotSuffice{};
    remedy.effect.trend = SymptomTrend::small_gain;
    return;
  }
  remedy.confirmation.seeds = counts;
  const bool prevents_with_all_seeds = counts.tested > 0 && counts.prevented >= counts.tested;
  const bool lacks_longer_run = remedy.confirmation.needed_run > Duration{};
  if (!prevents_with_all_seeds || lacks_longer_run) remedy.outcome = outcomes::PreventsSometimes{};
}

struct ChosenSeeds {
  std::span<const WhatIfRun* const> unchanged_runs{};  // one for each seed
  std::size_t wanted = 0;                              // becomes SeedCounts::wanted
};

// Chooses as many affected seeds as the budget allows for this number of changes. It fills `seeds` on first use.
ChosenSeeds choose_affected_seeds(Reruns& reruns, std::size_t changes, AffectedSeeds& seeds) {
  const WhatIfPlan& plan = reruns.plan;
  if (plan.extra_seeds == 0) return {};
  const std::size_t runs_for_one_seed = changes + 1;  // one run has no change
  if (plan.affordable(runs_for_one_seed, *reruns.before) < runs_for_one_seed) return {};

  if (!seeds) seeds = find_affected_seeds(reruns);
  const std::size_t count = plan.affordable(changes * seeds->size(), *reruns.before) / changes;
  const bool uses_all_found_seeds = count == seeds->size();
  return {.unchanged_runs = std::span{*seeds}.first(count), .wanted = uses_all_found_seeds ? plan.extra_seeds : count};
}

// Reruns all helpful changes with the same affected seeds, and lowers the outcomes that these seeds do not confirm.
void try_extra_seeds(Reruns& reruns, const std::vector<Remedy*>& helpful, AffectedSeeds& seeds) {
  if (helpful.empty()) return;
  const ChosenSeeds chosen = choose_affected_seeds(reruns, helpful.size(), seeds);

  std::vector<Rerun> requests;
  for (const Remedy* remedy : helpful)
    for (const WhatIfRun* unchanged : chosen.unchanged_runs)
      requests.push_back({.change = remedy->proposal.change,
                          .prerequisite = remedy->proposal.prerequisite,
                          .seed = unchanged->result.seed});
  const std::vector<const WhatIfRun*> results = reruns.get_all(requests);

  auto next_result = results.begin();  // the loops below have the same order as those above
  for (Remedy* remedy : helpful) {
    SeedCounts counts{.wanted = chosen.wanted};
    for (const WhatIfRun* unchanged : chosen.unchanged_runs)
      count_seed(reruns.symptom, *unchanged, *next_result++, counts);
    judge_by_seeds(*remedy, counts);
  }
}

// Lets idle threads begin the longer run and the other targets, while the next changes get their first verdicts.
void prefetch_confirming_reruns(Reruns& reruns, const Remedy& remedy) {
  if (const std::optional<Rerun> longer = longer_rerun(reruns, remedy)) reruns.prefetch({*longer});
  reruns.prefetch(reruns_with_other_targets(reruns, remedy.proposal));
}

std::vector<Remedy> first_verdicts(Reruns& reruns, const std::vector<Proposal>& proposals) {
  std::vector<Rerun> requests;
  for (const Proposal& proposal : proposals)
    if (!proposal.is_already_set) requests.push_back(reruns.with(proposal));
  reruns.prefetch(requests);
  std::vector<Remedy> remedies;
  for (const Proposal& proposal : proposals) {
    const WhatIfRun* after = proposal.is_already_set ? nullptr : reruns.get(reruns.with(proposal));
    const Remedy& remedy = remedies.emplace_back(first_verdict(proposal, reruns.symptom, *reruns.before, after));
    if (is_worth_confirming(remedy, reruns.symptom)) prefetch_confirming_reruns(reruns, remedy);
  }
  return remedies;
}

}  // namespace

std::vector<Remedy> try_changes(Reruns& reruns, const std::vector<Proposal>& proposals, AffectedSeeds& seeds) {
  std::vector<Remedy> remedies = first_verdicts(reruns, proposals);
  std::vector<Remedy*> helpful;
  for (Remedy& remedy : remedies) {
    try_longer_run(reruns, remedy);
    if (is_worth_confirming(remedy, reruns.symptom)) try_other_targets(reruns, remedy);
    // The other targets may have lowered the outcome.
    if (is_worth_confirming(remedy, reruns.symptom)) helpful.push_back(&remedy);
  }
  try_extra_seeds(reruns, helpful, seeds);
  return remedies;
}

}  // namespace kafkasim::sim
