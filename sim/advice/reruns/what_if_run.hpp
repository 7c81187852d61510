// A what-if run repeats a scenario with one change. It has no story and no findings.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/reruns/run_budget.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class LagMeter;
class Simulation;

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

/// Has the contract of run_what_if(). A test can script the results with it. Several threads may call it at once.
using ScenarioRunner = std::function<WhatIfRun(Scenario, const Symptom&, const RunBudget&)>;

}  // namespace kafkasim::sim
