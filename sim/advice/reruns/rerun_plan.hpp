// A search for the causes and fixes of a symptom reruns a scenario many times. A WhatIfPlan has what all these reruns
// share, and a Rerun has what makes one of them different from the original run.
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

struct WhatIfPlan {
  // The scenario of the original run.
  std::string file;  // its path
  Overrides overrides;
  std::string variant;  // empty if the file has no variants
  std::uint64_t seed = 1;

  // How thoroughly a change that has helped is confirmed.
  std::size_t extra_seeds = 4;     // the number of other seeds to test it with, each of which must show the symptom
  std::size_t other_targets = 11;  // the most reruns of it in which the faults hit other targets, such as other brokers

  // How the reruns are executed.
  std::size_t jobs = 1;                   // the number of threads
  std::function<void()> show_progress{};  // called in the caller's thread, a few times a second
  /// The first and the last seed among which the extra seeds are searched for. The default is the seeds after `seed`.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> extra_seed_range{};
  /// If set, the reruns are focused: their producers may pause in these periods. It becomes Scenario::focus.
  std::optional<std::vector<LoadPause>> focus{};
  SearchBudget* budget = nullptr;  // null for a search without a limit
  ScenarioRunner run = run_what_if;

  /// How many of the `wanted` reruns the rest of the budget allows, if each takes as much work as `original`. If it
  /// allows fewer than wanted, the function sets SearchBudget::has_cut_search.
  std::size_t affordable(std::size_t wanted, const Result& original) const;
};

/// Limits the search to a time that a user will wait for. It fills in `budget`, attaches it to `plan`, and lowers the
/// plan's extra seeds and other targets until they fit. `work_done` is the work of the runs outside the budget, and
/// `original` is the result without a change.
void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t work_done, const Result& original);

/// How one rerun differs from the original run.
struct Rerun {
  std::optional<Change> change{};        // the change under test
  std::optional<Change> prerequisite{};  // a second change that allows `change`, or makes it effective
  std::uint64_t seed = 1;
  std::size_t target_shift = 0;  // with 1, a fault on broker 1 hits the next broker instead; 0 keeps the targets
  Duration duration{};           // 0 keeps the duration of the scenario
  /// The indices of the timeline entries to leave out. A rerun that has some must have no other difference.
  std::set<std::size_t> without{};

  auto key() const { return std::tie(change, prerequisite, seed, target_shift, duration, without); }
  friend bool operator<(const Rerun& a, const Rerun& b) { return a.key() < b.key(); }
};

/// Loads the plan's variant with the differences of `rerun`. Returns nothing if that scenario is invalid. It also
/// returns nothing if a member of a group overrides the changed setting, because a run would then not test the change.
std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun);

/// A proposed change can conflict with keys that the scenario already has. If the scenario is then invalid, the
/// proposal gets a prerequisite that removes as few of these keys as needed. Its `conflicts` are cleared in any case.
std::vector<Proposal> with_needed_removals(const WhatIfPlan& plan, std::vector<Proposal> proposals);

}  // namespace kafkasim::sim
