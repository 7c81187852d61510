// The kinds of problem behind each metric. A failed expectation on a metric leads `why` to findings of these kinds.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// The kinds of symptom that make some metrics too high or too low. `why` chooses the first kind that has occurred.
struct MetricProblems {
  std::vector<std::string_view> metrics{};
  std::string_view argument{};  // if set, the row applies only to calls with this argument, such as "once"
  std::vector<SymptomKind> too_high{};
  std::vector<SymptomKind> too_low{};
  std::string_view client{};  // if set, only the findings of this client explain the metric
  /// The lost or failed records of any producer can lower the metric, unless the metric is that of a single producer.
  bool depends_on_all_producers = false;
};

/// The row for a call of a metric, or null if the metric measures no problem. `arguments` has the first word of each
/// argument of the call.
const MetricProblems* problems_of_metric(std::string_view metric, std::span<const std::string_view> arguments = {});

/// The figure of the run's summary whose value the metric returns. Null if the metric is measured in another way.
const FigureRow* summary_figure(std::string_view metric);

/// Whether the metric is listed as one that measures no problem. problems_of_metric() returns null for it.
bool measures_no_problem(std::string_view metric);

}  // namespace kafkasim::sim
