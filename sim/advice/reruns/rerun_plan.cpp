#include "sim/advice/reruns/rerun_plan.hpp"

#include <algorithm>
#include <iterator>

#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/advice/reruns/target_shifts.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

// Loads the scenario `changed` again, with a timeline whose faults hit other targets. `changed` must be the result of
// reading `text` with the plan's overrides.
std::optional<Scenario> with_other_targets(const WhatIfPlan& plan, const Scenario& changed, const std::string& text,
                                           std::size_t shift) {
  Node tree = tree_of_run(changed, text, plan.overrides, {});
  Node* const timeline = tree.find("timeline");
  INVARIANT(timeline != nullptr, "only a scenario with faults has other targets");
  shift_targets(*timeline, changed, shift);
  return load_rerun(plan, {.change = Change{{{}, "timeline"}, *timeline}, .seed = changed.seed});
}

bool is_valid_with_removal(const WhatIfPlan& plan, const Change& change, const ConflictingKeys& removed) {
  return load_rerun(plan, {.change = change, .prerequisite = removed.removal(), .seed = plan.seed}).has_value();
}

// Returns the conflicting keys that must be removed for `change`, which are at least one. Starting with the last key,
// it tests whether the scenario is still valid if that key stays in the scenario.
ConflictingKeys needed_removals(const WhatIfPlan& plan, const Change& change, const ConflictingKeys& conflicts) {
  ConflictingKeys needed = conflicts;
  for (auto index = std::ssize(conflicts.keys) - 1; index >= 0 && needed.keys.size() > 1; --index) {
    ConflictingKeys fewer = needed;
    fewer.keys.erase(fewer.keys.begin() + index);
    if (is_valid_with_removal(plan, change, fewer)) needed = std::move(fewer);
  }
  return needed;
}

// Lowers the number of extra seeds to what the budget allows, and the number of other targets with it. For example, a
// budget of 30 runs allows 2 extra seeds. These are searched for among 6 seeds, and a change gets 5 other targets.
void limit_seeds_and_targets(WhatIfPlan& plan, SearchBudget& budget, const Result& original) {
  constexpr std::int64_t kRunsPerSeed = 12;
  constexpr std::size_t kTargetsPerSeed = 2;
  constexpr std::size_t kFewestTargets = 1;
  constexpr std::size_t kCandidatesPerSeed = 3;  // not every seed shows the symptom
  const auto seeds = static_cast<std::size_t>(budget.total / work_of(original) / kRunsPerSeed);
  if (seeds >= plan.extra_seeds) return;
  budget.has_cut_search = true;
  plan.extra_seeds = seeds;
  plan.other_targets = kFewestTargets + kTargetsPerSeed * seeds;
  if (seeds > 0) plan.extra_seed_range = {plan.seed + 1, plan.seed + kCandidatesPerSeed * seeds};
}

}  // namespace

std::size_t WhatIfPlan::affordable(std::size_t wanted, const Result& original) const {
  if (budget == nullptr) return wanted;
  const std::int64_t work_left = std::max<std::int64_t>(0, budget->total - budget->spent);
  const auto runs = static_cast<std::size_t>(work_left / work_of(original));
  if (runs < wanted) budget->has_cut_search = true;
  return std::min(runs, wanted);
}

void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t work_done, const Result& original) {
  constexpr std::int64_t kMostWork = 16'000'000;
  constexpr std::int64_t kFewestRuns = 5;  // even the longest run gets an answer
  budget.total = std::max(kMostWork - work_done, kFewestRuns * work_of(original));
  plan.budget = &budget;
  limit_seeds_and_targets(plan, budget, original);
}

std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun) {
  LoadOptions options{
      .overrides = plan.overrides, .seed = rerun.seed, .variants = {plan.variant}, .tested = rerun.change};
  if (rerun.prerequisite) options.overrides.add(*rerun.prerequisite);
  if (rerun.duration > Duration{})
    options.overrides.add(Change::of_scenario("duration", std::to_string(rerun.duration / 1ms) + "ms"));
  Loaded loaded = load_any_scenario(plan.file, options);
  const auto scenario = std::ranges::find(loaded.scenarios, plan.variant, &Scenario::variant);
  if (scenario == loaded.scenarios.end()) return std::nullopt;
  if (rerun.change && is_overridden_by_member(rerun.change->path(), *scenario)) return std::nullopt;
  if (rerun.target_shift > 0) {
    WhatIfPlan plan_with_change = plan;
    plan_with_change.overrides = std::move(options.overrides);
    if (rerun.change) plan_with_change.overrides.add(*rerun.change);
    return with_other_targets(plan_with_change, *scenario, loaded.text, rerun.target_shift);
  }
  scenario->focus = plan.focus;
  // A changed key can be one that normally forbids a focused run. The rerun may be focused anyway, because it only
  // selects the changes that confirm_with_whole_runs() then tests with the full load.
  scenario->unsteady_key = {};
  return std::move(*scenario);
}

std::vector<Proposal> with_needed_removals(const WhatIfPlan& plan, std::vector<Proposal> proposals) {
  for (Proposal& proposal : proposals) {
    const ConflictingKeys conflicts = std::exchange(proposal.conflicts, {});
    if (conflicts.keys.empty()) continue;
    const bool is_valid_alone = load_rerun(plan, {.change = proposal.change, .seed = plan.seed}).has_value();
    if (!is_valid_alone) proposal.prerequisite = needed_removals(plan, proposal.change, conflicts).removal();
  }
  return proposals;
}

}  // namespace kafkasim::sim
