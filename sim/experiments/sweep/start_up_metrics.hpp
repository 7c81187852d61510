// A sweep measures some metrics of a group twice: for the whole run, and without the group's start-up.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/experiments/sweep/sweep_summary.hpp"

namespace kafkasim::sim {

struct Result;
struct Scenario;

/// Tables and pictures add this to the name of a metric that they also show after the start-up.
inline constexpr const char* kIncludingStartUp = " including start-up";

/// The metrics after the start-up that belong to `metrics`. Their names end with " after start-up".
std::vector<SweepMetric> start_up_metrics(const Scenario& scenario, const std::vector<SweepMetric>& metrics);

/// Records the value that `metric` has after the start-up, if a start-up affects it.
void record_after_start_up(const Scenario& scenario, const Result& result, const SweepMetric& metric,
                           RunRecord& record);

/// The index of the metric that measures `metric` after the start-up, if the start-up changes a mean noticeably.
std::optional<std::size_t> metric_after_start_up(const SweepDefinition& sweep, const SweepSummary& summary,
                                                 std::size_t metric);
bool is_after_start_up(const SweepMetric& metric);

}  // namespace kafkasim::sim
