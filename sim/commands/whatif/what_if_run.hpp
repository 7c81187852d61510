// A what-if run repeats a scenario with one change. It has no story and no findings.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/commands/whatif/config_change.hpp"
#include "sim/commands/whatif/run_budget.hpp"
#include "sim/commands/whatif/symptom.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class LagMeter;
class Simulation;
struct WhatIfPlan;

struct WhatIfRun {
  Result result;
  std::int64_t remaining = 0;  // the value of the symptom's metric
  /// The warm start failed, the run exceeded its budget, or the metric has no value. `result` is empty.
  bool unfinished = false;
  std::vector<LoadPause> pauses{};        // of a focused run
  std::set<std::string> fault_targets{};  // see fault_targets()
};
/// A count, or a time in nanoseconds. Returns nothing if the metric has no value.
std::optional<std::int64_t> whole_number(const ShownValue& shown);
/// Runs a scenario from its start and measures the symptom's metric.
WhatIfRun run_what_if(Scenario scenario, const Symptom& symptom, const RunBudget& budget = {});
/// Finishes a simulation of a scenario from showing_metric(). `lag` must have observed it so far.
WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget);
/// Whether the symptom is prevented in this run, or its expectation passes.
bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);

/// Loads the plan's variant with one more PATH=VALUE, which may be empty. Returns nothing if the result is invalid,
/// or if a member of a group overrides the change. A run would then say nothing about the setting.
std::optional<Scenario> load_with_change(const WhatIfPlan& plan, const std::string& set, std::uint64_t seed);

/// Gives each change a prerequisite that removes those of its conflicting keys that make the scenario invalid.
std::vector<ConfigChange> with_needed_removals(const WhatIfPlan& plan, std::vector<ConfigChange> changes);

}  // namespace kafkasim::sim
