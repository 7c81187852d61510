// A what-if run is the simulation of one rerun. It only measures: its result has no event log and no findings.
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
  std::int64_t remaining = 0;  // how much of the symptom is left, which is the value of the symptom's metric
  /// The warm start failed, the run exceeded its budget, or the metric has no value. `result` may be empty.
  bool unfinished = false;
  std::vector<LoadPause> pauses{};  // the periods in which a focused run has left out the load
  /// Describes the hosts that the faults have hit. Equal sets mean that two runs had equivalent faults.
  std::set<std::string> fault_targets{};
};

/// The value of a `show` line as a count, or a time in nanoseconds. Returns nothing if the line has no such value.
std::optional<std::int64_t> shown_number(const Result& result, const std::string& expression);
/// Sets `run.remaining` from the `show` line of the symptom's metric, if the symptom has a metric. A missing value
/// makes the run unfinished, unless the symptom is a failed expectation, which can be judged without the metric.
void read_metric(WhatIfRun& run, const Symptom& symptom);
/// Runs a scenario from its start and measures the symptom's metric.
WhatIfRun run_what_if(Scenario scenario, const Symptom& symptom, const RunBudget& budget = {});
/// Finishes a simulation of a scenario from showing_metric(). `lag` must have observed all its earlier events.
WhatIfRun finish_what_if(Simulation& simulation, LagMeter& lag, const Symptom& symptom, const RunBudget& budget);

/// The type of run_what_if(), which a test can replace to script the results. Calls can be concurrent.
using ScenarioRunner = std::function<WhatIfRun(Scenario, const Symptom&, const RunBudget&)>;

}  // namespace kafkasim::sim
