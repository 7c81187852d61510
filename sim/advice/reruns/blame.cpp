#include "sim/advice/reruns/blame.hpp"

#include <algorithm>
#include <map>

#include "sim/advice/reruns/blame_report.hpp"
#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/symptoms/run_totals.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"

namespace kafkasim::sim {
namespace {

// Whether two values of a metric differ by more than 2 %.
bool metric_moves(std::int64_t before, std::int64_t after) {
  constexpr std::int64_t kNoiseDivisor = 50;
  return std::abs(after - before) > std::max(before, after) / kNoiseDivisor;
}

// Keeps the outcome of each removal, so that no run is repeated.
class RemovalOutcomeCache {
 public:
  explicit RemovalOutcomeCache(const EntryReruns& reruns) : reruns_{reruns} {}

  void run(std::vector<EntrySet> removals) {
    std::erase_if(removals, [&](const EntrySet& removal) { return outcomes_.contains(removal); });
    const std::vector<RemovalOutcome> results = reruns_(removals);
    for (std::size_t i = 0; i < removals.size(); ++i) outcomes_[removals[i]] = results[i];
  }
  const RemovalOutcome& at(const EntrySet& removal) const { return outcomes_.at(removal); }

 private:
  const EntryReruns& reruns_;
  std::map<EntrySet, RemovalOutcome> outcomes_;
};

// The sets of entries that may mask the effect of `entry`, in the order in which they are tried: each other suspect,
// all other blamed entries, and all other suspects.
std::vector<EntrySet> masking_candidates(std::size_t entry, const Finding& finding,
                                         const std::vector<std::size_t>& suspects) {
  EntrySet other_blamed = finding.entries;
  other_blamed.erase(entry);
  EntrySet other_suspects{std::from_range, suspects};
  other_suspects.erase(entry);

  std::vector<EntrySet> candidates;
  for (const std::size_t suspect : suspects)
    if (suspect != entry) candidates.push_back({suspect});
  if (other_blamed.size() > 1) candidates.push_back(other_blamed);
  if (other_suspects.size() > 1 && other_suspects != other_blamed) candidates.push_back(other_suspects);
  return candidates;
}

// Finds the first candidate that masks the entry, and records it in `effect`. A candidate masks the entry if the entry
// raises the metric once the candidate is left out.
void find_masking_entries(const std::vector<EntrySet>& candidates, RemovalOutcomeCache& known, EntryEffect& effect) {
  for (const EntrySet& others : candidates) {
    EntrySet others_and_entry = others;
    others_and_entry.insert(effect.entry);
    known.run({others, others_and_entry});
    // Both reruns lack `others`, so they differ only in the entry.
    const std::optional<std::int64_t> with_entry = known.at(others).remaining;
    const std::optional<std::int64_t> without_entry = known.at(others_and_entry).remaining;
    if (!with_entry || !without_entry) {
      effect.kind = EntryEffect::Kind::unknown;
    } else if (*without_entry < *with_entry && metric_moves(*with_entry, *without_entry)) {
      effect.kind = EntryEffect::Kind::moves_masked;
      effect.others = others;
      effect.without_entry_and_others = known.at(others_and_entry);
      return;
    }
  }
}

EntryEffect::Kind single_effect_kind(const RemovalOutcome& outcome, std::int64_t original_amount) {
  if (!outcome.remaining) return EntryEffect::Kind::unknown;
  const bool moves = outcome.removes_symptom || metric_moves(original_amount, *outcome.remaining);
  return moves ? EntryEffect::Kind::moves : EntryEffect::Kind::none;
}

bool resembles_original_run(const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  const auto is_within_a_tenth = [](std::int64_t from, std::int64_t to) { return std::abs(to - from) <= from / 10; };
  const Duration pause_before = total_pause(before, symptom.client);
  const Duration pause_after = total_pause(after.result, symptom.client);
  return symptom.original_amount > 0 && is_within_a_tenth(symptom.original_amount, after.remaining) &&
         is_within_a_tenth(pause_before.count(), pause_after.count());
}

RemovalOutcome outcome_of_removal(const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  if (after.unfinished) return {};
  const bool removes_symptom = meets_symptom_limit(symptom, symptom.original_amount, after);
  return {.remaining = after.remaining,
          .removes_symptom = removes_symptom,
          .has_side_effects = reads_nothing(symptom, after.result) || keeps_a_problem(symptom, before, after.result),
          .expectation_value = expectation_value(after.result, symptom),
          .is_similar = !removes_symptom && resembles_original_run(symptom, before, after)};
}

// Returns one outcome for each removal.
std::vector<RemovalOutcome> run_removals(Reruns& reruns, const std::vector<EntrySet>& removals) {
  const std::size_t affordable = reruns.plan.affordable(removals.size(), *reruns.before);
  std::vector<Rerun> requests(affordable, reruns.without_change());
  for (std::size_t i = 0; i < affordable; ++i) requests[i].without = removals[i];
  std::vector<RemovalOutcome> results;
  for (const WhatIfRun* after : reruns.get_all(requests))
    results.push_back(outcome_of_removal(reruns.symptom, *reruns.before, *after));
  results.resize(removals.size());  // the reruns beyond the budget count as unfinished
  return results;
}

// If the problem is a sum, such as all lost records, the reruns measure the whole sum. A fault after the finding can
// add to that sum, so the finding is extended to the end of the problem's last part.
Finding extended_to_whole_problem(Finding finding, const Problem* problem) {
  if (problem == nullptr || !problem->is_sum) return finding;
  for (const ProblemPart& part : problem->parts) finding.to = std::max(finding.to, part.span.end);
  return finding;
}

std::vector<std::size_t> suspects_of(const Reruns& reruns, const Finding& finding) {
  const Scenario& scenario = *reruns.scenario;
  const Result& before = *reruns.before;
  const Finding extended = extended_to_whole_problem(finding, problem_of(before, reruns.symptom));
  std::vector<std::size_t> suspects = suspect_entries(scenario, before, extended);

  // A `gets` check is a part of a timeline entry. A rerun without that entry lacks the check, and so proves nothing.
  const ExpectationResult* const check = expectation_of(before, reruns.symptom);
  if (check == nullptr || !check->of_call) return suspects;
  const auto contains_check = [&](std::size_t entry) {
    return scenario.timeline[entry].place.line == check->line && before.timeline[entry].at == check->at;
  };
  std::erase_if(suspects, contains_check);
  return suspects;
}

}  // namespace

std::vector<EntryEffect> entry_effects(const Finding& finding, std::int64_t original_amount,
                                       const std::vector<std::size_t>& suspects, const EntryReruns& reruns) {
  RemovalOutcomeCache known{reruns};
  std::vector<EntrySet> singles;
  for (const std::size_t entry : suspects) singles.push_back({entry});
  known.run(singles);

  std::vector<EntryEffect> effects;
  for (const std::size_t entry : suspects) {
    const RemovalOutcome& outcome = known.at({entry});
    EntryEffect effect{.kind = single_effect_kind(outcome, original_amount),
                       .entry = entry,
                       .without_entry = outcome,
                       .without_entry_and_others = outcome};
    if (effect.kind == EntryEffect::Kind::none && finding.entries.contains(entry))
      find_masking_entries(masking_candidates(entry, finding, suspects), known, effect);
    effects.push_back(effect);
  }
  return effects;
}

std::vector<Rerun> first_blame_reruns(const Reruns& reruns, const Finding& finding) {
  std::vector<Rerun> singles;
  for (const std::size_t entry : suspects_of(reruns, finding))
    singles.push_back({.seed = reruns.plan.seed, .without = {entry}});
  return singles;
}

Blame test_blame(Reruns& reruns, const Finding& finding) {
  const EntryReruns without = [&](const std::vector<EntrySet>& removals) { return run_removals(reruns, removals); };
  const std::vector<EntryEffect> effects =
      entry_effects(finding, reruns.symptom.original_amount, suspects_of(reruns, finding), without);
  return report_blame(*reruns.scenario, reruns.symptom, finding, effects);
}

}  // namespace kafkasim::sim
