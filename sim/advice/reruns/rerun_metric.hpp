// All reruns of a symptom are judged by one metric, such as "max(lag(billing)) after 10s". It is an expression that a
// user could write in the `show` list of a scenario. The choice has two steps: possible_metrics() lists the candidates,
// and choose_best_metric() takes the one whose value in a rerun without a change is closest to the symptom's amount.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/advice/reruns/what_if_run.hpp"

namespace kafkasim::sim {

struct Scenario;
struct ShowLine;

/// The metrics that can measure the symptom, in the order of preference. Each covers all partitions of the client, and
/// a time or a lag is measured from the first fault on.
std::vector<RerunMetric> possible_metrics(const Scenario& scenario, const Result& result, const Symptom& symptom);

/// Sets the symptom's `metric`, `original_amount`, `counts_processing` and `fault_targets`. `unchanged` is a rerun
/// without a change that has measured all `metrics`. The symptom gets no metric if none of them shows the symptom.
void choose_best_metric(const std::vector<RerunMetric>& metrics, const WhatIfRun& unchanged, const Result& original,
                        Symptom& symptom);

/// The `show` line that makes a run measure the metric.
ShowLine show_line_of(const RerunMetric& metric);

/// The scenario with the symptom's metric as its last `show` line.
std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom);

}  // namespace kafkasim::sim
