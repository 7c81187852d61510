// The one public metric by which all reruns of a symptom are judged.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/advice/reruns/what_if_run.hpp"

namespace kafkasim::sim {

struct Scenario;

/// The metrics that can measure the symptom. Each covers all partitions of the client, and a time or a lag is
/// measured from the first fault on.
std::vector<RerunMetric> possible_metrics(const Scenario& scenario, const Result& result, const Symptom& symptom);

/// Sets the symptom's `metric`, `baseline` and `fault_targets`. `run` has no change and shows all `metrics`. The
/// metric stays empty if none shows the symptom.
void choose_best_metric(const std::vector<RerunMetric>& metrics, const WhatIfRun& run, const Result& result,
                        Symptom& symptom);

/// The time of the first fault that the finding blames. It is kNever if a condition or another entry decides that time,
/// because the fault then comes at another time in each rerun.
Instant first_fixed_fault(const Scenario& scenario, const Result& result, const Symptom& symptom);

/// The scenario with the symptom's metric as its last `show` line.
std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom);

}  // namespace kafkasim::sim
