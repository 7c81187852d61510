#include "sim/advice/reruns/rerun_plan.hpp"

#include <algorithm>

#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

// `changed` was read from `text` with the plan's overrides.
std::optional<Scenario> with_other_targets(const WhatIfPlan& plan, const Scenario& changed, const std::string& text,
                                           std::size_t shift) {
  Node tree = tree_of_run(changed, text, plan.overrides, {});
  Node* const timeline = tree.find("timeline");
  INVARIANT(timeline != nullptr, "only a scenario with faults has other targets");
  shift_targets(*timeline, changed, shift);
  return load_rerun(plan, {.change = Change{{{}, "timeline"}, *timeline}, .seed = changed.seed});
}

// Leaves out each key whose removal the scenario does not need, but keeps at least one.
ConflictingKeys needed_removals(const WhatIfPlan& plan, const Change& change, ConflictingKeys needed) {
  for (std::size_t i = needed.keys.size(); i-- > 0 && needed.keys.size() > 1;) {
    ConflictingKeys fewer = needed;
    fewer.keys.erase(fewer.keys.begin() + static_cast<std::ptrdiff_t>(i));
    if (load_rerun(plan, {change, fewer.removal(), plan.seed})) needed = std::move(fewer);
  }
  return needed;
}

}  // namespace

std::size_t WhatIfPlan::affordable(std::size_t wanted, const Result& original) const {
  if (budget == nullptr) return wanted;
  const auto runs =
      static_cast<std::size_t>(std::max<std::int64_t>(0, budget->total - budget->spent) / work_of(original));
  if (runs < wanted) budget->has_shortened = true;
  return std::min(runs, wanted);
}

void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t done, const Result& original) {
  constexpr std::int64_t kMostWork = 16'000'000;
  constexpr std::int64_t kFewestRuns = 5;  // even the longest run gets an answer
  constexpr std::int64_t kRunsPerSeed = 12;
  budget.total = std::max(kMostWork - done, kFewestRuns * work_of(original));
  plan.budget = &budget;
  const auto seeds = static_cast<std::size_t>(budget.total / work_of(original) / kRunsPerSeed);
  if (seeds >= plan.extra_seeds) return;
  budget.has_shortened = true;
  plan.extra_seeds = seeds;
  plan.other_targets = 2 * seeds + 1;
  if (seeds > 0) plan.extra_seed_range = {plan.seed + 1, plan.seed + 3 * seeds};
}

std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun) {
  LoadOptions options{plan.overrides, rerun.seed, {plan.variant}, rerun.change};
  if (rerun.prerequisite) options.overrides.add(*rerun.prerequisite);
  if (rerun.duration > Duration{})
    options.overrides.add(Change::of_scenario("duration", std::to_string(rerun.duration / 1ms) + "ms"));
  Loaded loaded = load_any_scenario(plan.file, options);
  const auto scenario = std::ranges::find(loaded.scenarios, plan.variant, &Scenario::variant);
  if (scenario == loaded.scenarios.end()) return std::nullopt;
  if (rerun.change && is_overridden_by_member(rerun.change->path(), *scenario)) return std::nullopt;
  if (rerun.target_shift > 0) {
    WhatIfPlan changed = plan;
    changed.overrides = std::move(options.overrides);
    if (rerun.change) changed.overrides.add(*rerun.change);
    return with_other_targets(changed, *scenario, loaded.text, rerun.target_shift);
  }
  scenario->focus = plan.focus;
  scenario->unsteady_key = {};  // a focused rerun only selects the changes for confirm_with_whole_runs()
  return std::move(*scenario);
}

std::vector<Proposal> with_needed_removals(const WhatIfPlan& plan, std::vector<Proposal> proposals) {
  for (Proposal& proposal : proposals) {
    const ConflictingKeys conflicts = std::exchange(proposal.conflicts, {});
    if (conflicts.keys.empty() || load_rerun(plan, {.change = proposal.change, .seed = plan.seed})) continue;
    proposal.prerequisite = needed_removals(plan, proposal.change, conflicts).removal();
  }
  return proposals;
}

}  // namespace kafkasim::sim
