// The rows of the summary for real applications and their groups.
#pragma once

#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// A served run has one variant.
std::vector<MetricRow> outside_rows(const std::vector<Result>& variants);
/// For the one-line verdict of a run with real applications: what went wrong, even if no expectation asks for it.
std::string outside_problems(const Result& result);

}  // namespace kafkasim::sim
