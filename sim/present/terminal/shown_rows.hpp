// The rows of the summary that a scenario asks for under `show`.
#pragma once

#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// The table has no subject, and a column for each run.
SummaryTable shown_table(const std::vector<Result>& runs);
/// Appends a column to the row.
void add_shown_value(const ShownValue& shown, MetricRow& row);

}  // namespace kafkasim::sim
