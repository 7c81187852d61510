// The kinds of problem behind each metric. A failed expectation on a metric leads `why` to findings of these kinds.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// The kinds of symptom that make a metric too high or too low. The first kind that occurred in the run is chosen.
struct MetricProblems {
  std::string_view metrics;  // names, each between two spaces
  std::vector<SymptomKind> too_high, too_low{};
  std::string_view word{};    // if set, the row applies only to calls with this argument
  std::string_view client{};  // if set, only the findings of this client explain the metric
};

/// The row of a call whose arguments begin with these words. Null if the metric measures no problem.
const MetricProblems* problems_of_metric(std::string_view metric, std::span<const std::string_view> words = {});

/// The figure of a metric that reads the summary, or null. See figure_metrics().
const FigureRow* summary_figure(std::string_view metric);

/// Whether the metric is listed as one that measures no problem. Each metric is listed here or has a row, but not both.
bool measures_no_problem(std::string_view metric);

}  // namespace kafkasim::sim
