// Finds the metrics that a scenario's expressions use, so that a run records what they need.
#pragma once

#include <string>
#include <vector>

#include "sim/run/expect/condition.hpp"

namespace kafkasim::sim {

struct Name;

/// One occurrence of a metric in an expression.
struct MetricUse {
  const Name* name = nullptr;  // the row of the metric table
  std::string text;            // "offsets(t-0)"
  bool over_time = false;      // the expression needs past values, not only the current one
  bool triggers = false;       // it is in a `when` or a `wait`, so its value can trigger a timeline entry
  Place place;                 // the position in the scenario file
};

/// The curves that the run samples. Those of the key `plots` have a place in the file, and the run ignores them until
/// add_curves() replaces them.
std::vector<ShowLine> sampled_curves(const Scenario& scenario);

/// The uses in the timeline, `expect`, `ask` and `show`, in this order. Lines with errors are skipped.
std::vector<MetricUse> metric_uses(const Scenario& scenario);

/// The compiled lines that are evaluated at the end of the run: `expect`, `ask` and `show`, in this order.
std::vector<Condition> final_expressions(const Scenario& scenario);

}  // namespace kafkasim::sim
