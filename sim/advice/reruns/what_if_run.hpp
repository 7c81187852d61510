// A what-if run repeats a scenario with one change. It has no story and no findings.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/advice/fixes/config_change.hpp"
#include "sim/advice/reruns/run_budget.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class LagMeter;
class Simulation;

/// The scenario that what-if runs start from, and the effort to spend on them.
struct WhatIfPlan {
  std::string file;               // the path of the scenario
  std::vector<std::string> sets;  // the --set options, as PATH=VALUE
  std::string variant;            // empty if the file has no variants
  std::uint64_t seed = 1;
  std::size_t extra_seeds = 4;            // the number of extra seeds, each of which must show the symptom
  std::size_t other_targets = 11;         // the most runs of one change in which the faults strike elsewhere
  std::size_t jobs = 1;                   // threads
  std::function<void()> show_progress{};  // called in the caller's thread, a few times a second
  /// The first and last seed to search. The default is the seeds after `seed`.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> extra_seed_range{};
  std::optional<std::vector<LoadPause>> focus{};  // for Scenario::focus of each run
  SearchBudget* budget = nullptr;                 // null for a search without a limit

  /// How many of the `wanted` runs like this one the budget allows. It notes if these are fewer.
  std::size_t affordable(std::size_t wanted, const Result& run) const;
};

/// Gives `plan` the budget of a search that a user waits for, less the work that is `done`, and as many extra seeds and
/// targets as fit into it. `run` is the result without a change.
void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t done, const Result& run);

/// How one rerun differs from the original run.
struct Rerun {
  std::string set{}, prerequisite{};  // as in ConfigChange; both may be empty
  std::uint64_t seed = 1;
  std::size_t target_shift = 0;     // see shift_targets()
  Duration duration{};              // 0 keeps that of the scenario
  std::set<std::size_t> without{};  // entries of the timeline; only in a rerun without another difference

  auto key() const { return std::tie(set, prerequisite, seed, target_shift, duration, without); }
  friend bool operator<(const Rerun& a, const Rerun& b) { return a.key() < b.key(); }
};

struct WhatIfRun {
  Result result;
  std::int64_t remaining = 0;  // the value of the symptom's metric
  /// The warm start failed, the run exceeded its budget, or the metric has no value. `result` may be empty.
  bool unfinished = false;
  std::vector<LoadPause> pauses{};        // of a focused run
  std::set<std::string> fault_targets{};  // see fault_targets()
};
/// The value of a `show` line as a count, or a time in nanoseconds. Returns nothing if it has no value.
std::optional<std::int64_t> shown_number(const Result& result, const std::string& expression);
/// Sets `remaining` if the symptom has a metric. The run must show it.
void read_metric(WhatIfRun& run, const Symptom& symptom);
/// Runs a scenario from its start and measures the symptom's metric.
WhatIfRun run_what_if(Scenario scenario, const Symptom& symptom, const RunBudget& budget = {});
/// Finishes a simulation of a scenario from showing_metric(). `lag` must have observed it so far.
WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget);
/// Whether the symptom is prevented in this run, or its expectation passes.
bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);

/// Loads the plan's variant for a rerun. Returns nothing if the result is invalid, or if a member of a group overrides
/// the change. A run would then say nothing about the setting.
std::optional<Scenario> load_rerun(const WhatIfPlan& plan, const Rerun& rerun);

/// Gives each change a prerequisite that removes those of its conflicting keys that make the scenario invalid.
std::vector<ConfigChange> with_needed_removals(const WhatIfPlan& plan, std::vector<ConfigChange> changes);

}  // namespace kafkasim::sim
