// What the reruns of a search start from, and how each one differs from that.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

/// The scenario that what-if runs start from, and the effort to spend on them.
struct WhatIfPlan {
  std::string file;  // the path of the scenario
  Overrides overrides;
  std::string variant;  // empty if the file has no variants
  std::uint64_t seed = 1;
  std::size_t extra_seeds = 4;            // the number of extra seeds, each of which must show the symptom
  std::size_t other_targets = 11;         // the most runs of one change in which the faults strike elsewhere
  std::size_t jobs = 1;                   // threads
  std::function<void()> show_progress{};  // called in the caller's thread, a few times a second
  /// The first and last seed to search. The default is the seeds after `seed`.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> extra_seed_range{};
  std::optional<std::vector<LoadPause>> focus{};  // for Scenario::focus of each run
  SearchBudget* budget = nullptr;                 // null for a search without a limit
  ScenarioRunner run = run_what_if;

  /// How many of the `wanted` runs like this one the budget allows. It notes if these are fewer.
  std::size_t affordable(std::size_t wanted, const Result& original) const;
};

/// Gives `plan` the budget of a search that a user waits for, less the work that is `done`, and as many extra seeds and
/// targets as fit into it. `original` is the result without a change.
void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t done, const Result& original);

/// How one rerun differs from the original run.
struct Rerun {
  std::optional<Change> change{}, prerequisite{};
  std::uint64_t seed = 1;
  std::size_t target_shift = 0;     // see shift_targets()
  Duration duration{};              // 0 keeps that of the scenario
  std::set<std::size_t> without{};  // entries of the timeline; only in a rerun without another difference

  auto key() const { return std::tie(change, prerequisite, seed, target_shift, duration, without); }
  friend bool operator<(const Rerun& a, const Rerun& b) { return a.key() < b.key(); }
};

/// Loads the plan's variant for a rerun. Returns nothing if the result is invalid, or if a member of a group overrides
/// the change. A run would then say nothing about the setting.
std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun);

/// Gives each proposal a prerequisite that removes those of its conflicting keys that make the scenario invalid.
std::vector<Proposal> with_needed_removals(const WhatIfPlan& plan, std::vector<Proposal> proposals);

}  // namespace kafkasim::sim
