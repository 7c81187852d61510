// What the conditions of a goal are about. A condition is one item of `expect`: a line, or alternatives under `any`.
#pragma once

#include <vector>

#include "sim/run/figures/figure.hpp"
#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The metrics on both sides of all its lines. A line with an error has none.
std::vector<Expression> metrics_of_condition(const Node& condition);

/// The figure that the metric measures, or null.
const FigureRow* figure_of_call(const Expression& metric);

/// Whether all its metrics count records and their fates, and none measures a time, a rate or a lag.
bool is_about_records(const Node& condition);

/// Whether one of its metrics is a recovery time.
bool needs_recovery_time(const Node& condition);

/// The condition with `step_recovery` in place of `recovery`.
Node for_each_step(Node condition);

}  // namespace kafkasim::sim
