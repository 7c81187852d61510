#include "sim/advice/reruns/confirmation.hpp"

#include <algorithm>

#include "sim/advice/reruns/first_verdict.hpp"
#include "sim/advice/reruns/longer_run.hpp"
#include "sim/advice/reruns/other_targets.hpp"
#include "sim/advice/reruns/prevention.hpp"

namespace kafkasim::sim {
namespace {

// A partial gain does not make an expectation pass, so it is not worth further runs then.
bool is_worth_confirming(const Remedy& remedy, const Symptom& symptom) {
  return remedy.is<outcomes::Prevents>() || (remedy.is<outcomes::Reduces>() && !symptom.expectation);
}

bool shows_symptom(const WhatIfRun& run, const Symptom& symptom) {
  if (run.unfinished) return false;
  const ExpectationResult* const expected = expectation_of(run.result, symptom);
  return expected == nullptr ? run.remaining > symptom.baseline / 10 : !expected->holds;
}

// Runs as many seeds at once as are still missing, until it has enough or the range or the budget ends.
std::vector<const WhatIfRun*> find_affected_seeds(Reruns& reruns) {
  constexpr std::uint64_t kSeedsPerWanted = 5, kFewestSeeds = 20;
  const WhatIfPlan& plan = reruns.plan;
  const std::uint64_t usual_count = std::max<std::uint64_t>(kFewestSeeds, kSeedsPerWanted * plan.extra_seeds);
  const auto [first, last] = plan.extra_seed_range.value_or(std::pair{plan.seed + 1, plan.seed + usual_count});
  std::vector<const WhatIfRun*> affected;
  for (std::uint64_t tried = 0; affected.size() < plan.extra_seeds && tried <= last - first;) {
    const std::uint64_t wanted = std::min<std::uint64_t>(plan.extra_seeds - affected.size(), last - first - tried + 1);
    const std::size_t count = plan.affordable(static_cast<std::size_t>(wanted), *reruns.before);
    if (count == 0) break;
    std::vector<Rerun> batch;
    for (std::size_t i = 0; i < count; ++i, ++tried)
      if (first + tried != plan.seed) batch.push_back({.seed = first + tried});
    for (const WhatIfRun* run : reruns.get_all(batch))
      if (run != nullptr && shows_symptom(*run, reruns.symptom)) affected.push_back(run);
  }
  return affected;
}

void count_seed(const Symptom& symptom, const WhatIfRun& before, const WhatIfRun* after, SeedCounts& counts) {
  ++counts.tested;
  if (after == nullptr || after->unfinished) return;
  if (is_gone(symptom, before.remaining, *after) && !keeps_a_problem(symptom, before.result, after->result))
    ++counts.prevented;
  if (!is_a_gain(before.remaining, after->remaining)) return;
  ++counts.lower;
  if (is_clearly_less(symptom, before.remaining, after->remaining)) ++counts.reduced;
  counts.most_left = std::max(counts.most_left, after->remaining);
}

// A change that helps with only some seeds may have helped by chance.
void judge_by_seeds(Remedy& remedy, const SeedCounts& counts) {
  if (remedy.is<outcomes::Reduces>()) {
    if (2 * counts.reduced >= counts.tested) return;
    remedy.outcome = outcomes::DoesNotSuffice{};
    remedy.effect.trend = SymptomTrend::small_gain;
    return;
  }
  remedy.confirmation.seeds = counts;
  if (counts.prevented < counts.tested || counts.tested == 0 || remedy.confirmation.needed_run > Duration{})
    remedy.outcome = outcomes::PreventsSometimes{};
}

// All changes get the same seeds, as many as the budget allows.
void try_other_seeds(Reruns& reruns, const std::vector<Remedy*>& helpful, AffectedSeeds& seeds) {
  if (helpful.empty()) return;
  const WhatIfPlan& plan = reruns.plan;
  const std::size_t changes = helpful.size();
  const bool can_confirm = plan.extra_seeds > 0 && plan.affordable(changes + 1, *reruns.before) > changes;
  if (can_confirm && !seeds) seeds = find_affected_seeds(reruns);
  const std::size_t tested = can_confirm ? plan.affordable(changes * seeds->size(), *reruns.before) / changes : 0;

  std::vector<Rerun> requests;
  for (const Remedy* remedy : helpful)
    for (std::size_t i = 0; i < tested; ++i)
      requests.push_back({remedy->proposal.change, remedy->proposal.prerequisite, (*seeds)[i]->result.seed});
  const std::vector<const WhatIfRun*> results = reruns.get_all(requests);
  auto result = results.begin();
  for (Remedy* remedy : helpful) {
    SeedCounts counts{.wanted = can_confirm && tested == seeds->size() ? plan.extra_seeds : tested};
    for (std::size_t i = 0; i < tested; ++i) count_seed(reruns.symptom, *(*seeds)[i], *result++, counts);
    judge_by_seeds(*remedy, counts);
  }
}

// The further reruns of a change begin as soon as it has helped, while the next changes are judged.
std::vector<Remedy> first_verdicts(Reruns& reruns, const std::vector<Proposal>& proposals) {
  std::vector<Rerun> requests;
  for (const Proposal& proposal : proposals)
    if (!proposal.is_already_set) requests.push_back(reruns.with(proposal));
  reruns.expect(requests);
  std::vector<Remedy> remedies;
  for (const Proposal& proposal : proposals) {
    const WhatIfRun* after = proposal.is_already_set ? nullptr : reruns.get(reruns.with(proposal));
    const Remedy& remedy = remedies.emplace_back(first_verdict(proposal, reruns.symptom, *reruns.before, after));
    if (!is_worth_confirming(remedy, reruns.symptom)) continue;
    if (const std::optional<Rerun> longer = longer_rerun(reruns, remedy)) reruns.expect({*longer});
    reruns.expect(reruns_with_other_targets(reruns, proposal));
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
    if (is_worth_confirming(remedy, reruns.symptom)) helpful.push_back(&remedy);
  }
  try_other_seeds(reruns, helpful, seeds);
  return remedies;
}

}  // namespace kafkasim::sim
