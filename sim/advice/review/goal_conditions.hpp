// The conditions of a goal, and what they are about.
#pragma once

#include <vector>

#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The metrics on both sides of a line. A function such as time() is one too, because it measures a time whatever its
/// condition is. The list is empty for null.
std::vector<Expression> metrics_of(const Line* line);

/// Whether there are metrics, and all count records and their fates. None then measures a time, a rate or a lag.
bool are_about_records(const std::vector<Expression>& metrics);
/// Whether one of the metrics is a recovery time.
bool need_recovery_time(const std::vector<Expression>& metrics);

/// One item of `expect`: a line, or alternatives under `any`.
struct GoalCondition {
  Node item;
  Node item_for_each_step;            // with `step_recovery` in place of `recovery`
  std::vector<Expression> metrics{};  // of all its lines; a line with an error has none
  bool has_time_scope = false;        // only for a single line
};
GoalCondition read_goal_condition(const Node& item);

}  // namespace kafkasim::sim
