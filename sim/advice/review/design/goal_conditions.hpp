// The conditions of a review's goal, and the metrics that they use. A line is one condition in the language of
// `expect`, such as `recovery(billing) < 30s`.
#pragma once

#include <memory>
#include <vector>

#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The metrics on both sides of the line's comparison. A function such as time() counts as a metric, because it
/// measures a time whatever its condition is. The list is empty if `line` is null.
std::vector<Expression> metrics_of(const Line* line);

/// Whether the list is not empty, and each metric counts records, such as the lost or the duplicated ones. A time, a
/// rate or a lag is no such metric.
bool are_about_records(const std::vector<Expression>& metrics);
/// Whether one of the metrics is a recovery time.
bool include_recovery_time(const std::vector<Expression>& metrics);

/// One item of `expect`: a line, or alternatives under `any`.
struct GoalCondition {
  Node item;  // as the user wrote it
  /// The item with `step_recovery` in place of `recovery`. It bounds the recovery after each step of a fault, such as
  /// one restart of a rolling restart.
  Node item_for_each_step;
  std::vector<std::shared_ptr<const Line>> lines{};  // a line with an error is null
  std::vector<Expression> metrics{};                 // the metrics of all lines; a line with an error has none
  bool has_time_scope = false;  // whether the line says when it is checked; valid only if the item is one line
};
GoalCondition read_goal_condition(const Node& item);

}  // namespace kafkasim::sim
